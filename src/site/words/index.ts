import { common as en } from './en.ts';
import { common as ko } from './ko.ts';

export type Messages = typeof en;
export type Locale = 'ko' | 'en';

const languages: Record<Locale, Messages> = { ko, en };
export const locales = ['ko', 'en'] as const satisfies readonly Locale[];

/** The ID of the element that holds the words of the page's language for its scripts. */
export const messagesId = 'messages';

let read: Messages | undefined;

/** The words of a language. In the browser they are part of the page, so that no other language is loaded. */
export function messages(locale: Locale): Messages {
  if (import.meta.env.SSR) return languages[locale];
  return (read ??= JSON.parse(document.getElementById(messagesId)!.textContent) as Messages);
}

/** Replaces the words in the browser, if the document has none or its language changes. */
export function setMessages(words: Messages): void {
  read = words;
}

/** Puts values into a message: `{name}`, and `{n|one|many}` by number. */
export function fill(template: string, values: Readonly<Record<string, string | number>>): string {
  return template.replace(/\{(\w+)(?:\|([^|}]*)\|([^}]*))?\}/g, (whole, name: string, one?: string, many?: string) => {
    const value = values[name];
    if (value === undefined) return whole;
    return one === undefined ? String(value) : value === 1 ? one : many!;
  });
}

/** The entry of a group for a key that is only known at run time, such as an error code; undefined if there is none. */
export function lookUp<T>(group: Readonly<Record<string, T>>, key: string): T | undefined {
  return Object.hasOwn(group, key) ? group[key] : undefined;
}
