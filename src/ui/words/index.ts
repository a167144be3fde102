import type { common } from './en/common.ts';

export type Messages = typeof common;
export type Locale = 'ko' | 'en';

export const locales = ['ko', 'en'] as const satisfies readonly Locale[];

/** The ID of the element that holds the section `common` in the page's language. */
export const messagesId = 'messages';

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
