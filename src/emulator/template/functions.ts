import { compare, equal } from './comparison.ts';
import { at, length, slice } from './content.ts';
import { sprintf } from './printf.ts';
import { target, textOf, truth, typeOf } from './values.ts';

export const text = (value: unknown): string => (value === undefined || value === null ? '' : textOf(target(value)));

/** The texts of all values, with a blank between two values that are not strings. */
const joined = (...values: unknown[]): string =>
  values
    .map((value, i) => {
      const gap = i > 0 && typeOf(value) !== 'string' && typeOf(values[i - 1]) !== 'string' ? ' ' : '';
      return gap + textOf(value);
    })
    .join('');

const entities: Record<string, string> = { '<': '&lt;', '>': '&gt;', '&': '&amp;', '"': '&#34;', "'": '&#39;' };

export type Type = 'string' | 'int' | '[]string' | 'any';

/**
 * A function: the types of its arguments, the type of any further arguments, and its code, which throws the reason
 * alone.
 */
export interface Fn {
  readonly takes: readonly Type[];
  readonly more?: Type;
  readonly call: (...args: unknown[]) => unknown;
}

export type Functions = Readonly<Record<string, Fn>>;

const many = (call: (...values: unknown[]) => unknown): Fn => ({ takes: [], more: 'any', call });
const two = (call: (a: unknown, b: unknown) => unknown): Fn => ({ takes: ['any', 'any'], call });
const shortcut: Fn = { takes: ['any'], more: 'any', call: () => undefined };

/** The functions that every template has. */
export const builtins: Functions = {
  and: shortcut,
  or: shortcut,
  call: shortcut,
  not: { takes: ['any'], call: (value) => !truth(value) },
  len: { takes: ['any'], call: length },
  index: { takes: ['any'], more: 'any', call: (value: unknown, ...keys: unknown[]) => keys.reduce(at, value) },
  slice: { takes: ['any'], more: 'any', call: slice },
  print: many(joined),
  printf: {
    takes: ['string'],
    more: 'any',
    call: (format: unknown, ...values: unknown[]) => sprintf(text(format), values),
  },
  println: many((...values) => `${values.map((value) => textOf(value)).join(' ')}\n`),
  html: many((...values) => joined(...values).replace(/[<>&"']/g, (c) => entities[c] as string)),
  js: many((...values) =>
    joined(...values).replace(/[\\'"<>&=]/g, (c) =>
      /[\\'"]/.test(c) ? `\\${c}` : `\\u00${c.charCodeAt(0).toString(16).toUpperCase()}`,
    ),
  ),
  urlquery: many((...values) =>
    encodeURIComponent(joined(...values))
      .replace(/%20/g, '+')
      .replace(/[!'()*]/g, (c) => `%${c.charCodeAt(0).toString(16).toUpperCase()}`),
  ),
  eq: {
    takes: ['any'],
    more: 'any',
    call: (first: unknown, ...others: unknown[]) => {
      if (others.length === 0) throw new Error('missing argument for comparison');
      return others.some((other) => equal(first, other));
    },
  },
  ne: two((a, b) => !equal(a, b)),
  lt: two((a, b) => compare(a, b) < 0),
  le: two((a, b) => compare(a, b) <= 0),
  gt: two((a, b) => compare(a, b) > 0),
  ge: two((a, b) => compare(a, b) >= 0),
};
