import type { common } from './en/common.ts';

export { fill, languages as locales, type Language as Locale } from '../../i18n/text.ts';

export type Messages = typeof common;

/** The ID of the element that holds the section `common` in the page's language. */
export const messagesId = 'messages';

/** The entry of a group for a key that is only known at run time, such as an error code; undefined if there is none. */
export function lookUp<T>(group: Readonly<Record<string, T>>, key: string): T | undefined {
  return Object.hasOwn(group, key) ? group[key] : undefined;
}
