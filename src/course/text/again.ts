import type { AgainQuestion, ExplainNode } from '../../lessons/model/document.ts';
import { components } from './components.ts';
import { blocksOf, isComponent, type Component, type MdxFile } from './mdx-file.ts';
import { plainText } from './plain-text.ts';
import { checkQuestion, readLabel, type QuestionText } from './questions.ts';
import { byId, Tags } from './tags.ts';

type Wording = Pick<AgainQuestion, 'question' | 'options' | 'answer' | 'why'>;

/** A `<Predict>` or `<Explain>` as its lesson asks it. */
interface Asked extends Omit<Wording, 'answer'>, Pick<AgainQuestion, 'id' | 'of'> {
  readonly tag: Component;
  readonly answer: string | undefined;
}

/** The questions of a step that have an `<Again>`, as Practice asks them. */
export function readAgain(
  file: MdxFile,
  predictions: Iterable<QuestionText>,
  explains: ReadonlyMap<Component, ExplainNode>,
): AgainQuestion[] {
  const all = [...Array.from(predictions, askedByPredict), ...Array.from(explains, askedByExplain)];
  const questions = new Map<string, AgainQuestion>();
  for (const { tag: parent, id, of, answer, ...asked } of all) {
    const tag = blocksOf(parent).find((block): block is Component => isComponent(block) && block.name === 'Again');
    if (!tag) continue;
    if (answer === undefined) {
      file.report(tag, '<Again> needs a <Predict> with a fixed answer, to tell who has missed it.');
      continue;
    }
    if (questions.has(id)) file.report(tag, `Another question with an <Again> has the id "${id}". Change one.`);
    const isNew = blocksOf(tag).length + tag.attributes.length > 0;
    const wording = isNew ? readSetting(file, tag) : { ...asked, answer };
    questions.set(id, { id, of, lessonAnswer: answer, isNew, ...wording });
  }
  return [...questions.values()];
}

const askedByPredict = ({ id, tag, question, options, answer, reason }: QuestionText): Asked => ({
  ...{ id, tag, question, answer, of: 'predictions', why: reason },
  options: Array.from(options, ([option, { text }]) => ({ id: option, text })),
});

const askedByExplain = ([tag, { id, question, options, answer }]: [Component, ExplainNode]): Asked => ({
  ...{ id, tag, question, answer, of: 'explains' },
  options: options.map(({ reply: _, ...option }) => option),
  why: options.find((option) => option.id === answer)?.reply ?? '',
});

function readSetting(file: MdxFile, tag: Component): Wording {
  const { answer } = file.attributes(tag, components.Again);
  const tags = new Tags(file, tag);
  const options = byId(file, tags.take('Option'), (option) => readLabel(file, option));
  const [why] = tags.takeTexts('Why');
  const question = plainText(file, tags.rest);
  if (answer === undefined) file.report(tag, 'Name the correct option with answer="…".');
  if (why === undefined) file.report(tag, 'Add a <Why> to this <Again> that explains the answer.');
  checkQuestion(file, { tag, question, options, answer });
  return { question, options: [...options.values()], answer: answer ?? '', why: why ?? '' };
}
