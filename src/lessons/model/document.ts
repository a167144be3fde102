/*
 * The text of a lesson in one language, as plain data. `src/course` parses it from MDX, and the site, embeds and SCORM
 * packages draw it. Goals, hints and questions aren't here: they belong to the `Lesson`.
 */

export const noteKinds = ['note', 'careful', 'belief', 'production'] as const;
export type NoteKind = (typeof noteKinds)[number];

/** An HTML element that Markdown produces, such as `p`, `ul`, `table`, `a`, `img` or inline `code`. */
export interface ElementNode {
  readonly type: 'element';
  readonly tag: string;
  /**
   * Only `href`, `src`, `alt`, `title`, `start` and `align`. A picture's `src` is a `data:` URL.
   * A link to one of the lab's hosts is a `button` with a `type`, and its address in `data-visit`.
   */
  readonly attributes?: Readonly<Record<string, string>>;
  readonly children: readonly DocumentNode[];
}

/** A command that the learner can run. Without `host`, it runs on the lesson's first host. */
export interface CommandNode {
  readonly type: 'command';
  readonly line: string;
  readonly host?: string;
  /** The line with its [blanks](blanks.ts). */
  readonly template?: string;
  /** Whether the host is a blank too. */
  readonly choosesHost?: true;
}

/** A piece of code, and what gives it its color. */
export type Token = readonly [text: string, kind?: 'key' | 'string' | 'keyword' | 'comment'];

/** A code block that is only shown. With `file`, it is the content of that file on the lesson's first host. */
export interface ListingNode {
  readonly type: 'listing';
  readonly text: string;
  readonly file?: string;
  /** The text with its [blanks](blanks.ts). */
  readonly template?: string;
  /** The tokens of each line, if its language is known. */
  readonly tokens?: readonly (readonly Token[])[];
  /** Stands in for `tokens` in a text that is parsed in the browser, such as a hint. */
  readonly language?: string;
  /** The lines to add or change, counted from 1. */
  readonly newLines?: readonly number[];
}

/** One of the step's `outputs`, which are recorded from a lab. With `file`, it shows a part of that file. */
export interface OutputNode {
  readonly type: 'output';
  readonly of: string;
  readonly file?: string;
}

/** One of the step's `predictions`. */
export interface PredictionNode {
  readonly type: 'prediction';
  readonly id: string;
}

/** Asks why something has happened. In its texts, code is between backticks. */
export interface ExplainNode {
  readonly type: 'explain';
  readonly id: string;
  readonly question: string;
  readonly options: readonly { readonly id: string; readonly text: string; readonly reply: string }[];
  readonly answer: string;
  /** The explanation, which is hidden until the learner answers or asks for it. */
  readonly children: readonly DocumentNode[];
}

interface Label {
  readonly id: string;
  readonly text: string;
}

/** The words of one of the lesson's experiments. Code is between backticks, and an empty line separates paragraphs. */
export interface ExperimentNode {
  readonly type: 'experiment';
  readonly id: string;
  readonly title: string;
  /** Without choices, it's a caption. */
  readonly question: string;
  /** An option without a label is shown as its ID. */
  readonly choices: readonly (Label & { readonly options: readonly Label[] })[];
  readonly results: readonly Label[];
  readonly answer?: string;
}

export interface NoteNode {
  readonly type: 'note';
  readonly kind: NoteKind;
  readonly children: readonly DocumentNode[];
}

/** The first use of a term of the glossary. */
export interface TermNode {
  readonly type: 'term';
  readonly id: string;
  readonly children: readonly DocumentNode[];
}

/** Text that stays folded until the learner opens it. An outcome also opens when the command above it has run. */
export interface FoldedNode {
  readonly type: 'folded';
  readonly kind: 'solution' | 'outcome' | 'details';
  /** The author's own label. */
  readonly summary?: string;
  readonly children: readonly DocumentNode[];
}

export type DocumentNode =
  | string
  | ElementNode
  | CommandNode
  | ListingNode
  | OutputNode
  | PredictionNode
  | ExplainNode
  | ExperimentNode
  | NoteNode
  | TermNode
  | FoldedNode;

/** What Practice asks a learner who missed a prediction or an `<Explain>`. In its texts, code is between backticks. */
export interface AgainQuestion {
  /** That of the lesson's question. */
  readonly id: string;
  /** The field of the learner's progress that has their answer to the lesson's question. */
  readonly of: 'predictions' | 'explains';
  /** The right answer to that. */
  readonly lessonAnswer: string;
  /** Whether it has a second setting, rather than the lesson's words. */
  readonly isNew: boolean;
  readonly question: string;
  readonly options: readonly Label[];
  readonly answer: string;
  readonly why: string;
}

export interface StepDocument {
  readonly id: string;
  /** Other words by which the search finds the step. */
  readonly keywords: readonly string[];
  readonly body: readonly DocumentNode[];
  /** The explanation that appears once the step is solved. */
  readonly afterwards: readonly DocumentNode[];
  readonly again?: readonly AgainQuestion[];
}

export interface LessonDocument {
  /** That of its file. A page shows another language's text where a lesson lacks its own. */
  readonly language?: string;
  readonly description: string;
  /** What a learner can do after it, in one line. Code is between backticks. */
  readonly can?: string;
  /** Other words by which the search finds the lesson. */
  readonly keywords: readonly string[];
  readonly introduction: readonly DocumentNode[];
  readonly steps: readonly StepDocument[];
  /** What follows the last step. */
  readonly recap: readonly DocumentNode[];
  /** The commands that the lesson teaches, with placeholders in capitals. In `meaning`, code is between backticks. */
  readonly usages: readonly { readonly command: string; readonly meaning: string }[];
}

/** The nodes and everything inside them, in reading order. */
export function allNodes(nodes: readonly DocumentNode[]): Exclude<DocumentNode, string>[] {
  return nodes.flatMap((node) =>
    typeof node === 'string' ? [] : [node, ...('children' in node ? allNodes(node.children) : [])],
  );
}

export const nodesOf = ({ introduction, steps, recap }: LessonDocument): Exclude<DocumentNode, string>[] =>
  allNodes([...introduction, ...steps.flatMap(({ body, afterwards }) => [...body, ...afterwards]), ...recap]);

export const experimentsIn = (document: LessonDocument): ExperimentNode[] =>
  nodesOf(document).filter((node) => node.type === 'experiment');

/** The commands that a step's text shows, in reading order. */
export const commandsOfStep = ({ body, afterwards }: StepDocument): CommandNode[] =>
  allNodes([...body, ...afterwards]).filter((node) => node.type === 'command');
