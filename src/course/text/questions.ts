import { suggest } from '../../text/nearest.ts';
import { components } from './components.ts';
import { blocksOf, type Component, type MdxFile } from './mdx-file.ts';
import { plainText } from './plain-text.ts';
import { byId, Tags } from './tags.ts';

/** A `<Predict>` or `<Question>` in one language. */
export interface QuestionText {
  readonly id: string;
  readonly tag: Component;
  readonly question: string;
  readonly options: ReadonlyMap<string, { readonly text: string }>;
  /** Absent where `lab.ts` computes it from the lab. */
  readonly answer: string | undefined;
  readonly reason: string;
  readonly hint: string | undefined;
}

/** A `<Check>` in one language: the author's own words for a check of `lab.yaml`. */
export interface CheckText {
  readonly id: string;
  readonly tag: Component;
  readonly label: string;
  /** Replaces the message that says what is missing. */
  readonly unmet: string | undefined;
}

export function readQuestion(file: MdxFile, tag: Component): QuestionText {
  const { id, answer } = file.attributes(tag, tag.name === 'Predict' ? components.Predict : components.Question);
  const tags = new Tags(file, tag);
  const options = byId(file, tags.take('Option'), (option) => readLabel(file, option));
  const [reason] = tags.takeTexts('Why');
  const [hint] = tag.name === 'Question' ? tags.takeTexts('Hint') : [];
  // `readAgain` reads it.
  if (tag.name === 'Predict') tags.take('Again', 1);
  const question = plainText(file, tags.rest);
  if (reason === undefined) file.report(tag, `Add a <Why> to this <${tag.name}> that explains the answer.`);
  checkQuestion(file, { tag, question, options, answer });
  return { id, tag, question, options, answer, reason: reason ?? '', hint };
}

/** Reports what any kind of question may lack. */
export function checkQuestion(
  file: MdxFile,
  { tag, question, options, answer }: Omit<QuestionText, 'id' | 'reason' | 'hint'>,
): void {
  if (question === '') file.report(tag, `Write the question inside <${tag.name}>, before its options.`);
  if (options.size < 2) file.report(tag, 'A question needs at least two answers: <Option id="…">…</Option>.');
  else if (answer !== undefined && !options.has(answer))
    file.report(tag, `No <Option> has the id "${answer}". ${suggest(answer, [...options.keys()])}`);
}

/** Reads an `<Option>`, or another tag that has only an ID and a text. */
export function readLabel(file: MdxFile, tag: Component): { id: string; text: string } {
  const text = plainText(file, blocksOf(tag));
  if (text === '') file.report(tag, `Write a text inside this <${tag.name}>.`);
  return { id: file.attributes(tag, components.Option).id, text };
}

export function readCheckText(file: MdxFile, tag: Component): CheckText {
  const { id, unmet } = file.attributes(tag, components.Check);
  return { id, tag, label: plainText(file, blocksOf(tag)), unmet };
}
