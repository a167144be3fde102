import { jsonIn } from '../../../../text/json.ts';
import { placeOf, type Mistake } from '../../../../validation/mistake.ts';
import type { Locale } from '../../../../ui/words/index.ts';

/* The exercise as the form changes it: plain JSON, in which fields that the form does not know stay as they are. */

export type Json = Readonly<Record<string, unknown>>;
type Path = readonly (string | number)[];

/** The exercise in a JSON text; undefined where it cannot be read yet. */
export function draftFrom(source: string): Json | undefined {
  const value = jsonIn(source.replace(/^\ufeff/, ''));
  return typeof value === 'object' && value !== null && !Array.isArray(value) ? (value as Json) : undefined;
}

export const objects = (value: unknown): Json[] =>
  Array.isArray(value)
    ? value.map((each: unknown) => (typeof each === 'object' && each !== null ? (each as Json) : {}))
    : [];

/** The value with another one at a place. `undefined` removes a field, or an entry of a list. */
export function changed(value: unknown, [first, ...rest]: Path, next: unknown): unknown {
  if (first === undefined) return next;
  if (typeof first === 'number') {
    const all = Array.isArray(value) ? [...(value as unknown[])] : [];
    if (rest.length === 0 && next === undefined) all.splice(first, 1);
    else all[first] = changed(all[first], rest, next);
    return all;
  }
  const { [first]: old, ...others } = (value ?? {}) as Json;
  const inside = changed(old, rest, next);
  if (inside === undefined) return others;
  // A field that is there keeps its place.
  return { ...(value as Json | undefined), [first]: inside };
}

/** A list with one of its entries at another index. */
export function moved(list: readonly unknown[], from: number, to: number): unknown[] {
  const all = [...list];
  all.splice(to, 0, ...all.splice(from, 1));
  return all;
}

/** A text may be one for all languages, or have one for each. */
export const textIn = (value: unknown, locale: Locale): string => {
  const text = typeof value === 'object' && value !== null ? (value as Json)[locale] : value;
  return typeof text === 'string' ? text : '';
};

export const withText = (value: unknown, locale: Locale, next: string): unknown =>
  typeof value === 'object' && value !== null ? { ...value, [locale]: next } : next || undefined;

interface FileAction {
  readonly file: string;
  readonly content: string;
}

const isFile = (action: unknown): boolean =>
  ['file', 'content'].every((field) => typeof (action as Json | null)?.[field] === 'string');

/** The files that a list of actions begins with, and the rest. A file between commands has to keep its place there. */
export function splitActions(actions: unknown): { files: FileAction[]; others: unknown[] } {
  const others = Array.isArray(actions) ? [...(actions as unknown[])] : [];
  const count = others.findIndex((action) => !isFile(action));
  return { files: others.splice(0, count < 0 ? others.length : count) as FileAction[], others };
}

/** A line break that ends a command. One after an unescaped backslash continues it, as in a shell. */
const commandEnd = /(?<=(?<!\\)(?:\\\\)*)\n/;

/** Actions as lines: a command as it is, and as JSON any other action or a command that would be read differently. */
export const linesOf = (actions: unknown): string =>
  (Array.isArray(actions) ? (actions as unknown[]) : [])
    .map((each, i, all) => {
      if (typeof each !== 'string' || /^\s*["{]/.test(each) || commandEnd.test(each)) return JSON.stringify(each);
      return i === all.length - 1 || commandEnd.test(`${each}\n`) ? each : JSON.stringify(each);
    })
    .join('\n');

/** Removes empty lines, and the spaces that copying from a web page leaves after a backslash at the end of a line. */
export const tidied = (lines: string): string =>
  lines.replace(/\\[^\S\n]+\n/g, '\\\n').replace(/^\s*\n|\n\s*(?=\n|$)/g, '');

export function actionsFrom(lines: string): unknown[] | undefined {
  if (lines === '') return undefined;
  return lines.split(commandEnd).map((line) => (/^\s*["{]/.test(line) ? (jsonIn(line) ?? line) : line));
}

/** What is wrong at a place, or within it. `mistakes` are those of `readExercise`. */
export const mistakesAt = (mistakes: readonly Mistake[], place: string): Mistake[] =>
  mistakes.filter(({ path }) => path.some((_, i) => placeOf(path.slice(0, i + 1)) === place));

/** The longest line of the JSON text, where a list fits into one. */
const width = 90;

/** JSON as people write it: short lists and checks stay on one line. */
export function written(value: unknown, indent = ''): string {
  const inner = `${indent}  `;
  if (typeof value !== 'object' || value === null) return JSON.stringify(value);
  const isList = Array.isArray(value);
  const parts = isList
    ? (value as unknown[]).map((each) => written(each, inner))
    : Object.entries(value).map(([name, each]) => `${JSON.stringify(name)}: ${written(each, inner)}`);
  const [open, close] = isList ? '[]' : '{}';
  if (parts.length === 0) return `${open}${close}`;
  const line = parts.join(', ');
  const isFlat = Object.values(value).every((each) => typeof each !== 'object');
  if (isFlat && indent !== '' && line.length + indent.length < width) return isList ? `[${line}]` : `{ ${line} }`;
  return `${open}\n${parts.map((part) => inner + part).join(',\n')}\n${indent}${close}`;
}
