import { particle } from './particles.ts';

export type Language = 'ko' | 'en';
export const languages: readonly Language[] = ['ko', 'en'];

/** The language of the interface for lessons in any language, such as `ko-KR` or `de`. */
export const localeOf = (language: string): Language => (/^ko\b/.test(language) ? 'ko' : 'en');

/** A text that learners read, in every language. */
export type Text = Readonly<Record<Language, string>>;

export const text = (ko: string, en: string): Text => ({ ko, en });

/** Values for the placeholders of a template. A value may have its own wording in each language. */
export type Values = Readonly<Record<string, string | number | Text>>;

const slot = /\{(\w+)(?:([|:])([^/}]+)\/([^}]+))?\}/g;

/**
 * Fills a template: `{S}` is replaced with the value of S, `{S|이/가}` with the value and the Korean particle that fits it.
 * In English, `{n|task/tasks}` is replaced with the number and the singular or plural, and `{n:is/are}` with
 * the singular or plural alone. Unknown placeholders stay as they are.
 */
export function fill(template: string, values: Values, language: Language): string {
  return template.replace(slot, (whole, name: string, sign?: string, first?: string, second?: string) => {
    const value = values[name];
    if (value === undefined) return whole;
    const word = typeof value === 'object' ? value[language] : String(value);
    if (!first || !second) return word;
    if (sign === ':') return value === 1 ? first : second;
    if (language === 'en' && typeof value === 'number') return `${word} ${value === 1 ? first : second}`;
    return word + particle(word, first, second);
  });
}

/** A text that `say` has made remembers what from, so that a course's translation can fill in its own template. */
export type FilledText = Text & { readonly source?: { readonly template: Text; readonly values: Values } };

/** Fills a text in every language. Its `source` isn't enumerable, so it's neither copied nor stored. */
export function say(template: Text, values: Values = {}): FilledText {
  const filled = { ko: fill(template.ko, values, 'ko'), en: fill(template.en, values, 'en') };
  return Object.defineProperty(filled, 'source', { value: { template, values } });
}
