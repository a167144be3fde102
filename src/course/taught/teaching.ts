import type { DocumentNode, LessonDocument } from '../../lessons/model/document.ts';
import { invocationsIn } from '../../shell/invocations.ts';
import { skillsInLine, skillsInListing, type Skill } from './skills.ts';
import type { Vocabulary } from './vocabulary.ts';

/* What a text teaches for later, and what it gives away for its own task. */

type Node = Exclude<DocumentNode, string>;

/** The nodes that a learner sees without asking for them. An outcome unfolds by itself. */
const inView = (nodes: readonly DocumentNode[]): Node[] =>
  nodes.flatMap((node) =>
    typeof node === 'string' || (node.type === 'folded' && node.kind !== 'outcome')
      ? []
      : [node, ...('children' in node ? inView(node.children) : [])],
  );

/** What is read before a step's goal. The introduction belongs to the first step. */
export const bodyOf = ({ introduction, steps }: LessonDocument, step: number): DocumentNode[] => [
  ...(step === 0 ? introduction : []),
  ...steps[step]!.body,
];

/** The IDs of the skills that a step's commands and listings use. Blanks count, since their answers are one press away. */
export const taughtByStep = (document: LessonDocument, step: number, vocabulary: Vocabulary): string[] =>
  inView([...bodyOf(document, step), ...document.steps[step]!.afterwards])
    .flatMap((node) =>
      node.type === 'command'
        ? skillsInLine(node.line, vocabulary)
        : node.type === 'listing'
          ? skillsInListing(node.text, vocabulary)
          : [],
    )
    .map(({ id }) => id);

export const taughtByLesson = (document: LessonDocument, vocabulary: Vocabulary): Set<string> =>
  new Set(document.steps.flatMap((_, step) => taughtByStep(document, step, vocabulary)));

/** The commands, listings and inline code of a text. */
export const codeIn = (nodes: readonly DocumentNode[]): string[] =>
  inView(nodes).flatMap((node) => {
    if (node.type === 'command') return node.line;
    if (node.type === 'listing') return node.text;
    return node.type === 'element' && node.tag === 'code'
      ? node.children.filter((each) => typeof each === 'string')
      : [];
  });

/** The same for plain text, which has code between backticks. */
export const codeInSentence = (text: string): string[] => text.split('`').filter((_, i) => i % 2 === 1);

/** Tells whether some pieces of code name a skill, or say where to look it up. `--help` alone stands for any option. */
export function givenBy(code: readonly string[], vocabulary: Vocabulary): (skill: Skill) => boolean {
  // Sentences often leave out `docker`.
  const lines = code.flatMap((each) => [each, `docker ${each}`]);
  const ids = new Set(lines.flatMap((line) => skillsInListing(line, vocabulary)).map(({ id }) => id));
  const named = new Set(code.flatMap((each) => each.split(/[^\w-]+/)));
  const lookedUp = new Set(
    lines
      .flatMap(invocationsIn)
      .flatMap(({ docker }) => (docker?.has('--help') ? (vocabulary.get(docker.name) ?? docker).name : [])),
  );
  return ({ id, words, listedBy }) =>
    ids.has(id) ||
    words.some((word) => named.has(word) || (word.startsWith('--') && code.includes('--help'))) ||
    listedBy.some((command) => lookedUp.has(command));
}
