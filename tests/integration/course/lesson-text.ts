import { allNodes, commandsOfStep, type DocumentNode, type StepDocument } from '../../../src/lessons/model/document.ts';
import { parseText } from '../../../src/lessons/formats/exercise/markup.ts';
import type { Language, Step } from '../../../src/lessons/index.ts';

/* The parts of a lesson's text that the tests check. */

export const explainsOf = ({ body, afterwards }: StepDocument) =>
  allNodes([...body, ...afterwards]).filter((node) => node.type === 'explain');

export function summaryOf(step: StepDocument) {
  const content = [...step.body, ...step.afterwards];
  const nodes = allNodes(content);
  const explains = explainsOf(step);
  const dialogue = explains.flatMap(({ question, options }) => [question, ...options.map(({ reply }) => reply)]);
  return {
    id: step.id,
    runs: commandsOfStep(step),
    /** Each output with the commands before it. */
    outputs: nodes.flatMap((node, i) =>
      node.type === 'output' ? { ...node, shown: commandsIn(nodes.slice(0, i)) } : [],
    ),
    predictions: nodes.flatMap((node) => (node.type === 'prediction' ? node.id : [])),
    notes: nodes.flatMap((node) => (node.type === 'note' ? node.kind : [])),
    explains: explains.map(({ id, answer, options }) => ({ id, answer, options: options.map((option) => option.id) })),
    folds: nodes.flatMap((node) => (node.type === 'folded' ? node.kind : [])),
    newLines: nodes.flatMap((node) => (node.type === 'listing' ? [node.newLines] : [])),
    /** The questions and replies of `<Explain>`. */
    dialogue,
    /** Options and summaries, which needn't be sentences. */
    labels: [
      ...explains.flatMap(({ options }) => options.map(({ text }) => text)),
      ...nodes.flatMap((node) => (node.type === 'folded' ? (node.summary ?? []) : [])),
    ],
    text: [...paragraphs(content), ...dialogue],
  };
}

/** The paragraphs and commands of a step's hints. */
export function hintSummaryOf(step: Step, language: Language) {
  const nodes = (step.faults ?? [step])
    .flatMap(({ hint, secondHint }) => [hint, secondHint])
    .flatMap((text) => parseText(text?.[language] ?? ''));
  return { text: paragraphs(nodes), runs: allNodes(nodes).filter((node) => node.type === 'command') };
}

/** The commands that a text offers to run, or mentions in its sentences. */
const commandsIn = (nodes: ReturnType<typeof allNodes>): string[] =>
  nodes
    .flatMap((node) => {
      if (node.type === 'command') return node.line;
      return node.type === 'element' && node.tag === 'code' ? node.children.map(textOf).join('') : [];
    })
    .flatMap((line) => line.split(/; | && /));

/** The text of each paragraph. One that holds only a picture has none. */
export const paragraphs = (nodes: readonly DocumentNode[]): string[] =>
  allNodes(nodes)
    .flatMap((node) => (node.type === 'element' && node.tag === 'p' ? textOf(node) : []))
    .filter((text) => text !== '');

/** The text of a node, with code between backticks. */
function textOf(node: DocumentNode): string {
  if (typeof node === 'string') return node.replace(/\s+/g, ' ');
  const text = 'children' in node ? node.children.map(textOf).join('') : '';
  return node.type === 'element' && node.tag === 'code' ? `\`${text}\`` : text;
}

/** Replaces each piece of code with a single character: it counts as one word. */
export function withoutCode(text: string): string {
  return text.replace(/`[^`]*`/g, '□');
}

/** Splits a paragraph into sentences. A full stop within a word (a version, an image's tag) does not end one. */
export function sentences(paragraph: string): string[] {
  return (
    withoutCode(paragraph)
      .match(/.+?[.?!:]+(?=\s|$)/gs)
      ?.map((each) => each.trim()) ?? [paragraph]
  );
}
