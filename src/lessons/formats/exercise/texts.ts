import * as z from 'zod/mini';
import type { Text } from '../../../i18n/text.ts';
import { isPlain, type Plain } from '../../../lab/script/guards.ts';
import { phrase, type Flaw } from '../../../validation/mistake.ts';
import { chosen, dictionary, mapped, report, string, type Schema } from '../../../validation/schemas.ts';
import type { CheckTexts, CheckWords } from '../../notation/checks.ts';
import type { QuestionData } from '../data.ts';
import { withoutIds } from './misplaced-texts.ts';

/* How an exercise holds the texts that a lesson has in its MDX. */

/** One text for all languages, or `{ "ko": …, "en": … }`, where either may stand in for the other. */
export const readerText: Schema<Text> = z.union([
  mapped(string(), (all) => ({ ko: all, en: all })),
  z.pipe(
    mapped(z.strictObject({ ko: z.nullish(string()), en: z.nullish(string()) }), ({ ko, en }): unknown => ({
      ko: ko ?? en ?? '',
      en: en ?? ko,
    })),
    z.object({ ko: z.string(), en: z.string() }) as Schema<Text>,
  ),
]);

const words = chosen<CheckWords>((value) =>
  isPlain(value) && 'event' in value
    ? mapped(z.strictObject({ event: readerText }), ({ event }) => ({ label: event, isEvent: true }))
    : mapped(readerText, (label) => ({ label, isEvent: false })),
);

/** Entries by their IDs, unless the value is known to have a flaw, which then is its only one. */
const byId = <T>(entry: Schema<T>, flaw: Flaw | undefined | false): Schema<Record<string, T>> =>
  flaw ? z.transform((_, payload) => report<Record<string, T>>(payload, flaw)) : dictionary(z.string(), entry);

const listedOptions = phrase('others.listedOptions', { example: '{ "a": "…", "b": "…" }' });

const question: Schema<QuestionData> = z
  .strictObject({
    question: readerText,
    options: chosen((value) => byId(readerText, Array.isArray(value) && listedOptions)),
    answer: string(),
    reason: readerText,
  })
  .check((payload) => {
    if (payload.issues.some(({ path }) => path?.[0] === 'options')) return;
    const names = Object.keys(payload.value.options);
    if (names.length < 2) report(payload, { code: 'others.fewOptions', path: ['options'] });
    if (!names.includes(payload.value.answer))
      report(payload, { ...phrase('others.notAnOption', { names: names.join(', ') }), path: ['answer'] });
  });

/** The fields of a step that its checks refer to. */
export const goalTextFields = (step: Plain) => ({
  words: z.optional(byId(words, withoutIds(step, 'words'))),
  questions: z.optional(byId(question, withoutIds(step, 'questions'))),
});

/** The texts of a step that has yet to be checked. One with a mistake is empty, and its own field reports it. */
export function checkTextsOf(step: Plain): CheckTexts {
  const find = <T>(all: unknown, id: string, schema: Schema<T>): T | undefined =>
    isPlain(all) && Object.hasOwn(all, id) ? (schema.safeParse(all[id]).data ?? ({} as T)) : undefined;
  return { words: (id) => find(step['words'], id, words), question: (id) => find(step['questions'], id, question) };
}
