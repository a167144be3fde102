import { particle } from './particles.ts';
import { pluralForm } from './plurals.ts';

export type Language = 'ko' | 'en';
export const languages = ['ko', 'en'] as const satisfies readonly Language[];

/** The language of the interface for lessons in any language, such as `ko-KR` or `de`. */
export const localeOf = (language: string): Language => (/^ko\b/.test(language) ? 'ko' : 'en');

/** A text that learners read, in every language. */
export type Text = Readonly<Record<Language, string>>;

export const text = (ko: string, en: string): Text => ({ ko, en });

/** Values for the placeholders of a template. A value may have its own wording in each language. */
export type Values = Readonly<Record<string, string | number | Text>>;

const placeholder = /\{(\w+)(?:\|([^|}]*)\|([^}]*)|\|([가-힣]+)\/([가-힣]+)|@([\w-]+)\|([^}]*))?\}/g;

/**
 * Fills in a template. Unknown placeholders stay as they are.
 *
 * - `{name}` is the value.
 * - `{n|task|tasks}` is the first word if the value is 1, and otherwise the second.
 * - `{n@ru|one=шаг|few=шага|other=шагов}` is the form that this language uses for the value.
 * - `{name|이/가}` is the value, followed by the Korean particle that fits it.
 */
export function fill(template: string, values: Values, language: Language = 'en'): string {
  return template.replace(placeholder, (whole, name: string, ...forms: (string | undefined)[]) => {
    const [one, many, afterConsonant, afterVowel, pluralLanguage, namedForms] = forms;
    const value = values[name];
    if (value === undefined) return whole;
    if (one !== undefined) return value === 1 ? one : many!;
    const word = typeof value === 'object' ? value[language] : String(value);
    if (pluralLanguage !== undefined) return pluralForm(namedForms!, word, pluralLanguage);
    return afterConsonant === undefined ? word : word + particle(word, afterConsonant, afterVowel!);
  });
}

/** A text that `say` has made remembers what from, so that a course's translation can fill in its own template. */
export type FilledText = Text & {
  readonly source?: { readonly template: Text; readonly values: Values };
  /** It can stand alone, unlike a term that only fits into the sentence around it. */
  readonly isSentence?: true;
};

/** Fills a text in every language. Its `source` isn't enumerable, so it's neither copied nor stored. */
export function say(template: Text, values: Values = {}): FilledText {
  const filled = { ko: fill(template.ko, values, 'ko'), en: fill(template.en, values, 'en') };
  return Object.defineProperty(filled, 'source', { value: { template, values } });
}
