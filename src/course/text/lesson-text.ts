import type { Nodes, RootContent } from 'mdast';
import { z } from 'zod';
import type { Topology } from '../../lab/index.ts';
import { hostNames } from '../../lessons/model/course-lab.ts';
import type { DocumentNode, ExplainNode, LessonDocument, StepDocument } from '../../lessons/model/document.ts';
import { commandHostFlaw } from '../../lessons/notation/hosts.ts';
import { MarkdownCommands } from '../markdown/commands.ts';
import { withSteps } from '../markdown/headings.ts';
import { labBlockKind } from '../markdown/lab-blocks.ts';
import { sentenceOf } from '../files/flaws.ts';
import { languageOf } from '../files/names.ts';
import { readAgain } from './again.ts';
import { readWithBlanks } from './blanks.ts';
import { listing, readCodeBlock } from './code-block.ts';
import { components } from './components.ts';
import { isInstruction, readExplain, withExplanations } from './explain.ts';
import { readExperimentText, type ExperimentText } from './experiment.ts';
import { hintText } from './hint-text.ts';
import { blocksOf, isComponent, type Component, type MdxFile } from './mdx-file.ts';
import { plainText } from './plain-text.ts';
import { Prose, type ProseHooks } from './prose.ts';
import { readCheckText, readQuestion, type CheckText, type QuestionText } from './questions.ts';
import { byId, Tags } from './tags.ts';

/** A `<Caption>` in one language. Its ID is its `when`. */
interface CaptionText {
  readonly id: string;
  readonly tag: Component;
  readonly text: string;
}

/** A `<Fault>` in one language. */
interface FaultText {
  readonly id: string;
  readonly tag: Component;
  readonly hints: readonly string[];
  readonly cause: string;
}

/** A `<Step>` in one language. */
export interface StepText {
  readonly id: string;
  readonly tag: Component;
  readonly title: string;
  readonly goal: string | undefined;
  readonly hints: readonly string[];
  /** What the code blocks in its hints contain. */
  readonly hintNodes: readonly DocumentNode[];
  readonly faults: ReadonlyMap<string, FaultText>;
  readonly predictions: ReadonlyMap<string, QuestionText>;
  readonly questions: ReadonlyMap<string, QuestionText>;
  readonly checks: ReadonlyMap<string, CheckText>;
  readonly captions: ReadonlyMap<string, CaptionText>;
  readonly outputs: readonly { readonly of: string; readonly tag: Component }[];
  readonly document: StepDocument;
}

/** Everything in one of a lesson's texts. */
export interface LessonText {
  readonly file: MdxFile;
  readonly title: string;
  readonly minutes: number | undefined;
  readonly steps: ReadonlyMap<string, StepText>;
  readonly experiments: ReadonlyMap<string, ExperimentText>;
  readonly teacherNotes: string | undefined;
  readonly review: { readonly question: string; readonly answer: string } | undefined;
  readonly document: LessonDocument;
}

export interface TextOptions {
  /** The lesson's hosts, if they're known. */
  readonly start?: Topology | undefined;
  /** For a translation in plain Markdown: the IDs of the original's steps. */
  readonly stepIds?: readonly string[];
}

/** A text with its steps as tags, and the way to read its code blocks. */
interface Structure extends z.infer<typeof frontMatter>, Omit<ProseHooks, 'tag'> {
  readonly content: readonly RootContent[];
}

const maxSteps = 60;

const splitKeywords = (list: string): string[] => list.split(',').flatMap((word) => word.trim() || []);

const frontMatter = z.strictObject({
  title: z.string().min(1),
  description: z.string().default(''),
  can: z.string().min(1).optional(),
  minutes: z.int().min(1).optional(),
  keywords: z
    .union([z.array(z.coerce.string()), z.string().transform(splitKeywords)], 'must be words separated by commas.')
    .default([]),
});

/** A site generator's front matter has many more fields, and may use ours differently. */
const markdownFrontMatter = z
  .object({
    title: z
      .union([z.string().min(1), z.number().transform(String)])
      .optional()
      .catch(undefined),
    description: frontMatter.shape.description.catch(''),
    can: frontMatter.shape.can.catch(undefined),
    minutes: frontMatter.shape.minutes.catch(undefined),
    keywords: frontMatter.shape.keywords.catch([]),
  })
  .catch({ description: '', keywords: [] });

function structureOf(file: MdxFile, { start, stepIds }: TextOptions): Structure {
  if (!file.markdownBlocks) {
    const fields = file.frontMatter.read(frontMatter) ?? { title: '', description: '', keywords: [] };
    return { ...fields, content: file.content, code: (block) => readCodeBlock(file, block, start && hostNames(start)) };
  }
  const fields = markdownFrontMatter.parse(file.frontMatter.value);
  const planned = start && new MarkdownCommands(file, file.markdownBlocks, start).nodes;
  const code: ProseHooks['code'] = (block) =>
    labBlockKind(block) ? [] : (planned?.get(block.position!.start.line) ?? [listing(block.value, block.lang)]);
  const hasCommands = (nodes: readonly Nodes[]): boolean =>
    nodes.some((node) =>
      node.type === 'code'
        ? code(node).some((each) => file.facts.has(each))
        : 'children' in node && hasCommands(node.children),
    );
  const folderName = file.source.folder.name;
  return {
    ...fields,
    code,
    ...withSteps(file.content, { title: fields.title, folderName, ids: stepIds, hasCommands }),
  };
}

export function readLessonText(file: MdxFile, options: TextOptions): LessonText {
  const { title, description, can, minutes, keywords, content, ...readers } = structureOf(file, options);
  const tags = new Tags(file, content);
  const experiments = new Map<string, ExperimentText>();
  const readExperiment = (tag: Component): DocumentNode | undefined => {
    const text = readExperimentText(file, tag);
    if (experiments.has(text.id)) file.report(tag, `Another <Experiment> already has the id "${text.id}". Change one.`);
    experiments.set(text.id, text);
    return text.node;
  };
  const hooks: ProseHooks = {
    ...readers,
    code: (block) => readWithBlanks(file, block, readers.code),
    hosts: options.start?.hosts,
    tag: (tag) => (tag.name === 'Experiment' ? readExperiment(tag) : undefined),
  };
  const prose = new Prose(file, hooks);
  const [teacherNotes] = tags.takeTexts('TeacherNotes');
  const [review] = tags.take('Review', 1).map((tag) => readReview(file, tag));
  const recap = tags.take('Recap', 1).flatMap((tag) => prose.read(blocksOf(tag)));
  const usages = tags.take('Usage').map((tag) => readUsage(file, tag));
  const firstStep = tags.rest.findIndex((node) => isComponent(node) && node.name === 'Step');
  const steps = byId(file, tags.take('Step'), (tag) => readStep(file, tag, hooks));
  if (file.isMarkdown && steps.size > maxSteps)
    file.report(
      undefined,
      `This page's headings make ${steps.size} steps, but a lesson can have ${maxSteps}. Split it up.`,
    );
  if (firstStep < 0) file.report(undefined, 'A lesson needs at least one <Step id="…" title="…">.');
  const introduction = prose.read(firstStep < 0 ? tags.rest : tags.rest.slice(0, firstStep));
  const stray = firstStep < 0 ? [] : tags.rest.slice(firstStep);
  if (stray.some(isComponent)) recap.push(...prose.read(stray));
  if (stray.some((node) => !isComponent(node)))
    file.report(stray[0], 'This text is outside the steps. Move it into a <Step>, or into <Recap>.');
  const stepDocuments = [...steps.values()].map((step) => step.document);
  if (options.start) requireHosts(file, hostNames(options.start));
  const language = languageOf(file.source.name);
  const document = {
    language,
    description,
    ...(can && { can }),
    keywords,
    introduction,
    steps: stepDocuments,
    recap,
    usages,
  };
  return { file, title, minutes, steps, experiments, teacherNotes, review, document };
}

function readUsage(file: MdxFile, tag: Component): LessonDocument['usages'][number] {
  const { command, ask } = file.attributes(tag, { ...components.Usage, optional: ['ask'] });
  if (ask !== undefined)
    file.report(
      tag,
      'Remove "ask". To have learners recall a command, make it a blank where it is used: "sh run blanks".',
    );
  return { command, meaning: plainText(file, blocksOf(tag)) };
}

function readReview(file: MdxFile, tag: Component): LessonText['review'] {
  const tags = new Tags(file, tag);
  const [answer] = tags.takeTexts('Answer');
  if (answer === undefined) return file.report(tag, 'Add an <Answer> to this <Review>.');
  return { question: plainText(file, tags.rest), answer };
}

function readCaption(file: MdxFile, tag: Component): CaptionText {
  const text = plainText(file, blocksOf(tag)).replaceAll('\n\n', ' ');
  if (text === '') file.report(tag, '<Caption> is empty.');
  return { id: file.attributes(tag, components.Caption).when, tag, text };
}

function readFault(file: MdxFile, tag: Component, sharedHints: number): FaultText {
  const tags = new Tags(file, tag);
  const hints = tags.takeTexts('Hint', 2, (_, blocks) => hintText(file, blocks));
  const [cause = ''] = tags.takeTexts('Why');
  if (sharedHints + hints.length > 2)
    file.report(tag, "A fault's hints follow its step's, and there can be two in all.");
  if (cause === '') file.report(tag, 'Add a <Why> to this <Fault>, which says what was wrong.');
  if (tags.rest.length > 0)
    file.report(tags.rest[0], 'A <Fault> only has <Hint> and <Why>. Its symptom belongs in the step.');
  return { id: file.attributes(tag, components.Fault).id, tag, hints, cause };
}

function requireHosts(file: MdxFile, hosts: readonly string[]): void {
  for (const [node, { line, hostLine = line }] of file.facts) {
    const flaw = typeof node !== 'string' && node.type === 'command' && node.host && commandHostFlaw(node.host, hosts);
    if (flaw) file.source.report(hostLine, sentenceOf(undefined, flaw));
  }
}

function readStep(file: MdxFile, tag: Component, common: ProseHooks): StepText {
  const { id, title, keywords = '' } = file.attributes(tag, components.Step);
  const tags = new Tags(file, tag);
  const [goal] = tags.takeTexts('Goal');
  const hintNodes: DocumentNode[] = [];
  const readHintCode: ProseHooks['code'] = (block) => {
    const nodes = common.code(block);
    hintNodes.push(...nodes);
    return nodes;
  };
  const hints = tags.takeTexts('Hint', 2, (_, blocks) => hintText(file, blocks, readHintCode));
  const faults = byId(file, tags.take('Fault'), (each) => readFault(file, each, hints.length));
  const questions = byId(file, tags.take('Question'), (each) => readQuestion(file, each));
  const checks = byId(file, tags.take('Check'), (each) => readCheckText(file, each));
  const captions = byId(file, tags.take('Caption'), (each) => readCaption(file, each));
  const explanation = tags.take('Afterwards', 1).flatMap(blocksOf);

  const explains = new Tags(file, [...tags.rest, ...explanation]).take('Explain');
  byId(file, explains, (each) => file.attributes(each, components.Explain));

  const asked: Component[] = [];
  const explained = new Map<Component, ExplainNode>();
  const outputs: { of: string; tag: Component }[] = [];
  const prose = new Prose(file, {
    ...common,
    tag(each, self): DocumentNode | undefined {
      if (each.name === 'Predict') {
        asked.push(each);
        return { type: 'prediction', id: file.attributes(each, components.Predict).id };
      }
      // `Prose` works on copies of the tags, and reports an <Explain> that is nested more deeply.
      if (explains.some(({ position }) => position!.start.offset === each.position?.start.offset))
        return explained.set(each, readExplain(file, each)).get(each);
      if (each.name !== 'Output') return common.tag(each, self);
      const attributes = file.attributes(each, components.Output);
      outputs.push({ of: attributes.of, tag: each });
      return file.note({ type: 'output', ...attributes }, { line: each.position!.start.line });
    },
  });
  const document = {
    id,
    keywords: splitKeywords(keywords),
    body: withExplanations(prose.read(tags.rest), isInstruction),
    afterwards: withExplanations(prose.read(explanation)),
  };
  const predictions = byId(file, asked, (each) => readQuestion(file, each));
  const again = readAgain(file, predictions.values(), explained);
  return {
    id,
    tag,
    title,
    goal,
    hints,
    hintNodes,
    faults,
    predictions,
    questions,
    checks,
    captions,
    outputs,
    document: { ...document, ...(again.length > 0 && { again }) },
  };
}
