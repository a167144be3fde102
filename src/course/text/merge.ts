import type { QuestionData } from '../../lessons/formats/data.ts';
import { languages } from '../../i18n/text.ts';
import type { CheckTexts, CheckWords } from '../../lessons/notation/checks.ts';
import type { Component, MdxFile } from './mdx-file.ts';
import type { CheckText, QuestionText } from './questions.ts';
import { mapLanguages, optionalText, type Translations } from './translations.ts';

type Tagged = ReadonlyMap<string, { readonly tag: Component }>;

/** Reports each tag that another language lacks. */
export function requireSameIds(files: Translations<MdxFile>, tags: Translations<Tagged>): void {
  for (const language of languages)
    for (const [id, { tag }] of tags[language])
      for (const other of languages.filter((each) => !tags[each].has(id)))
        files[language].report(
          tag,
          `${files[other].source.nameOnDisk} has no <${tag.name} ${tag.name === 'Caption' ? 'when' : 'id'}="${id}"> in the same place. Add it there.`,
        );
}

/** The same item in each language; undefined unless all have it. */
export function inAllLanguages<T>(
  items: Translations<ReadonlyMap<string, T>>,
  id: string,
): Translations<T> | undefined {
  const { ko, en } = mapLanguages(items, (each) => each.get(id));
  return ko === undefined || en === undefined ? undefined : { ko, en };
}

/** Combines the translations of a question. `canCompute` says whether a `lab.ts` may supply its answer. */
export function mergeQuestion(
  files: Translations<MdxFile>,
  texts: Translations<QuestionText>,
  canCompute: boolean,
): QuestionData {
  const { answer, tag } = texts.en;
  const ids = mapLanguages(texts, ({ options }) => [...options.keys()]);
  if (ids.ko.join() !== ids.en.join() || texts.ko.answer !== answer)
    files.ko.report(
      texts.ko.tag,
      `Give this question the same options, in the same order, and answer as in ${files.en.source.nameOnDisk}.`,
    );
  if (answer === undefined && !canCompute) files.en.report(tag, 'Name the correct option with answer="…".');
  const labelOf = (id: string) => mapLanguages(texts, ({ options }) => options.get(id)?.text ?? '');
  const hint = optionalText(texts, ({ hint }) => hint);
  return {
    question: mapLanguages(texts, ({ question }) => question),
    options: Object.fromEntries(ids.en.map((id) => [id, labelOf(id)])),
    ...(answer !== undefined && { answer }),
    reason: mapLanguages(texts, ({ reason }) => reason),
    ...(hint && { hint }),
  };
}

interface GoalText {
  readonly checks: ReadonlyMap<string, CheckText>;
  readonly questions?: ReadonlyMap<string, QuestionText>;
}

/** The `<Check>` and `<Question>` tags of a step or challenge. It remembers which ones `lab.yaml` has asked for. */
export class GoalWords implements CheckTexts {
  readonly #files: Translations<MdxFile>;
  readonly #checks: Translations<ReadonlyMap<string, CheckText>>;
  readonly #questions: Translations<ReadonlyMap<string, QuestionText>>;
  readonly #canCompute: boolean;
  readonly #used = new Set<CheckText | QuestionText | undefined>();

  constructor(files: Translations<MdxFile>, texts: Translations<GoalText>, canCompute: boolean) {
    this.#files = files;
    this.#checks = mapLanguages(texts, ({ checks }) => checks);
    this.#questions = mapLanguages(texts, ({ questions }) => questions ?? new Map<string, QuestionText>());
    this.#canCompute = canCompute;
    requireSameIds(files, this.#checks);
    requireSameIds(files, this.#questions);
  }

  words(id: string): CheckWords | undefined {
    this.#used.add(this.#checks.en.get(id));
    const texts = inAllLanguages(this.#checks, id);
    if (!texts) return undefined;
    const unmet = optionalText(texts, (text) => text.unmet);
    return { label: mapLanguages(texts, ({ label }) => label), unmet, isEvent: !unmet };
  }

  question(id: string): QuestionData | undefined {
    this.#used.add(this.#questions.en.get(id));
    const texts = inAllLanguages(this.#questions, id);
    return texts && mergeQuestion(this.#files, texts, this.#canCompute);
  }

  /** Reports the tags that no check refers to. */
  reportUnused(): void {
    for (const text of this.#checks.en.values())
      if (!this.#used.has(text))
        this.#files.en.report(text.tag, `Add "id: ${text.id}" to a check in ${this.#files.en.stepFields}.`);
    for (const text of this.#questions.en.values())
      if (!this.#used.has(text))
        this.#files.en.report(
          text.tag,
          `Add "- question: ${text.id}" to this step's checks in ${this.#files.en.stepFields}.`,
        );
  }
}
