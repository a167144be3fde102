import * as z from 'zod/mini';
import type { Text } from '../../../i18n/text.ts';
import { isPlain, type Plain } from '../../../lab/script/guards.ts';
import { phrase } from '../../../validation/mistake.ts';
import { chosen, dictionary, mapped, report, string, type Schema } from '../../../validation/schemas.ts';
import type { CheckTexts, CheckWords } from '../../notation/checks.ts';
import type { QuestionData } from '../data.ts';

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

const question: Schema<QuestionData> = z
  .strictObject({
    question: readerText,
    options: dictionary(z.string(), readerText),
    answer: string(),
    reason: readerText,
  })
  .check((payload) => {
    const names = Object.keys(payload.value.options);
    if (names.length < 2) report(payload, { code: 'others.fewOptions', path: ['options'] });
    if (!names.includes(payload.value.answer))
      report(payload, { ...phrase('others.notAnOption', { names: names.join(', ') }), path: ['answer'] });
  });

/** The fields of a step that its checks refer to. */
export const goalTextFields = {
  words: z.optional(dictionary(z.string(), words)),
  questions: z.optional(dictionary(z.string(), question)),
};

/** The texts of a step that has yet to be checked. One with a mistake is empty, and its own field reports it. */
export function checkTextsOf(step: Plain): CheckTexts {
  const find = <T>(all: unknown, id: string, schema: Schema<T>): T | undefined =>
    isPlain(all) && Object.hasOwn(all, id) ? (schema.safeParse(all[id]).data ?? ({} as T)) : undefined;
  return { words: (id) => find(step['words'], id, words), question: (id) => find(step['questions'], id, question) };
}
