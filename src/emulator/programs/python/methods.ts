import { listLength, readable, textLength, type Co } from '../../sim/index.ts';
import { decodeUtf8, encodeUtf8 } from '../../sim/utf8.ts';
import { filled } from './format.ts';
import {
  Bytes,
  Dict,
  equal,
  itemsOf,
  Native,
  order,
  raise,
  textOf,
  Tuple,
  type Call,
  type Named,
  type Value,
} from './values.ts';

/* The methods of built-in types. */

type Method<T> = (of: T, args: readonly Value[], named: Named, py: Parameters<Call>[2]) => ReturnType<Call>;
type Methods<T> = Readonly<Record<string, Method<T>>>;

const latin = (bytes: Uint8Array): string => Array.from(bytes, (byte) => String.fromCharCode(byte)).join('');
/** The UTF-8 bytes of a string. */
export const encoded = (text: string): Bytes => new Bytes(latin(encodeUtf8(text)));
export const decoded = ({ text }: Bytes): string => readable(decodeUtf8(Uint8Array.from(text, (c) => c.charCodeAt(0))));

const trim = (text: string, marks: Value | undefined, ends: string): string => {
  const set = typeof marks === 'string' ? `[${marks.replace(/[\]\\^-]/g, '\\$&')}]*` : '\\s*';
  return text
    .replace(ends.includes('l') ? new RegExp(`^${set}`) : '', '')
    .replace(ends.includes('r') ? new RegExp(`${set}$`) : '', '');
};
const some = (test: (one: string) => boolean, of: Value | undefined): boolean =>
  of instanceof Tuple ? of.items.some((one) => test(textOf(one))) : test(textOf(of ?? ''));
const capital = (text: string): string => text.charAt(0).toUpperCase() + text.slice(1).toLowerCase();

const strings: Methods<string> = {
  format: (text, args, named) => filled(text, args, named),
  join: (text, [items = []]) => itemsOf(items).map(textOf).join(text),
  split: (text, [mark, most]) => {
    if (typeof mark !== 'string') return text.trim() === '' ? [] : text.trim().split(/\s+/);
    const parts = text.split(mark);
    const limit = typeof most === 'number' && most >= 0 ? most : Infinity;
    return parts.length <= limit + 1 ? parts : [...parts.slice(0, limit), parts.slice(limit).join(mark)];
  },
  splitlines: (text) => text.replace(/\n$/, '').split('\n'),
  strip: (text, [marks]) => trim(text, marks, 'lr'),
  lstrip: (text, [marks]) => trim(text, marks, 'l'),
  rstrip: (text, [marks]) => trim(text, marks, 'r'),
  lower: (text) => text.toLowerCase(),
  upper: (text) => text.toUpperCase(),
  title: (text) => text.replace(/\p{L}+/gu, capital),
  capitalize: capital,
  replace: (text, [from = '', to = '']) => text.replaceAll(textOf(from), textOf(to)),
  startswith: (text, [start]) => some((one) => text.startsWith(one), start),
  endswith: (text, [end]) => some((one) => text.endsWith(one), end),
  find: (text, [part = '']) => text.indexOf(textOf(part)),
  count: (text, [part = '']) => text.split(textOf(part)).length - 1,
  isdigit: (text) => /^\d+$/.test(text),
  isalpha: (text) => /^\p{L}+$/u.test(text),
  zfill: (text, [width]) => text.padStart(textLength(Number(width)), '0'),
  ljust: (text, [width, fill = ' ']) => text.padEnd(textLength(Number(width)), textOf(fill)),
  rjust: (text, [width, fill = ' ']) => text.padStart(textLength(Number(width)), textOf(fill)),
  encode: (text) => encoded(text),
};

const bytes: Methods<Bytes> = {
  decode: (of) => decoded(of),
  hex: ({ text }) => Array.from(text, (c) => c.charCodeAt(0).toString(16).padStart(2, '0')).join(''),
};

const lists: Methods<Value[]> = {
  append: (list, [item = null]) => (listLength(list.push(item)), null),
  extend: (list, [items = []]) => {
    for (const item of [...itemsOf(items)]) listLength(list.push(item));
    return null;
  },
  insert: (list, [at, item = null]) => (list.splice(Number(at), 0, item), null),
  pop: (list, [at = -1]) => list.splice(Number(at), 1)[0] ?? raise('IndexError', 'pop from empty list'),
  remove: (list, [item = null]) => {
    const at = list.findIndex((each) => equal(each, item));
    if (at < 0) raise('ValueError', 'list.remove(x): x not in list');
    list.splice(at, 1);
    return null;
  },
  index: (list, [item = null]) => {
    const at = list.findIndex((each) => equal(each, item));
    return at < 0 ? raise('ValueError', 'item is not in list') : at;
  },
  count: (list, [item = null]) => list.filter((each) => equal(each, item)).length,
  clear: (list) => ((list.length = 0), null),
  copy: (list) => [...list],
  reverse: (list) => (list.reverse(), null),
  *sort(list, _, named, py) {
    Object.assign(list, yield* sorted(list, named, py));
    return null;
  },
};

/** Sorts items by `key` and `reverse`, like `sorted`. */
export function* sorted(items: readonly Value[], { key, reverse }: Named, py: Parameters<Call>[2]): Co<Value[]> {
  const keyed: [Value, Value][] = [];
  for (const item of items) keyed.push([key === undefined || key === null ? item : yield* py.call(key, [item]), item]);
  const list = keyed.sort(([a], [b]) => (reverse === true ? order(b, a) : order(a, b)));
  return list.map(([, item]) => item);
}

const dicts: Methods<Dict> = {
  get: (dict, [key = null, usual = null]) => dict.get(key) ?? usual,
  keys: (dict) => dict.keys,
  values: (dict) => [...dict.entries.values()].map(([, value]) => value),
  items: (dict) => [...dict.entries.values()].map((pair) => new Tuple(pair)),
  pop: (dict, [key = null, usual]) => {
    const value = dict.get(key);
    const rest = [...dict.entries.values()].filter(([each]) => !equal(each, key));
    dict.entries.clear();
    for (const [each, item] of rest) dict.set(each, item);
    return value ?? usual ?? raise('KeyError', key);
  },
  setdefault: (dict, [key = null, usual = null]) => {
    const value = dict.get(key);
    if (value === undefined) dict.set(key, usual);
    return value ?? usual;
  },
  update: (dict, [other], named) => {
    if (other instanceof Dict) for (const [key, value] of other.entries.values()) dict.set(key, value);
    for (const [key, value] of Object.entries(named)) dict.set(key, value ?? null);
    return null;
  },
  add: (dict, [item = null]) => (dict.set(item, null), null),
  clear: (dict) => (dict.entries.clear(), null),
  copy: (dict) => new Dict(dict.entries.values(), dict.isSet),
};

/** A method of a built-in value. */
export function methodOf(value: Value, name: string): Native | undefined {
  const from = <T>(methods: Methods<T>, of: T): Native | undefined => {
    const method = Object.hasOwn(methods, name) ? methods[name] : undefined;
    return method && new Native(name, (args, named, py) => method(of, args, named, py));
  };
  if (typeof value === 'string') return from(strings, value);
  if (Array.isArray(value)) return from(lists, value);
  if (value instanceof Dict) return from(dicts, value);
  return value instanceof Bytes ? from(bytes, value) : undefined;
}
