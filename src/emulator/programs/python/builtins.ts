import { listLength } from '../../sim/index.ts';
import { Errno } from '../../host/index.ts';
import { formatted } from './format.ts';
import { integerOf, isInteger } from './integers.ts';
import { decoded, encoded, sorted } from './methods.ts';
import {
  Bytes,
  Class,
  Dict,
  exceptions,
  Float,
  Func,
  itemsOf,
  Native,
  numberOf,
  raise,
  shown,
  textOf,
  Thing,
  truth,
  Tuple,
  typeName,
  type Call,
  type Value,
} from './values.ts';

/* Python's built-in functions. */

const integer = (value: Value, base = 10): Value => {
  const n = numberOf(value);
  if (n !== undefined) return Math.trunc(n);
  const text = value instanceof Bytes ? value.text : textOf(value);
  const found = /^\s*[-+]?\w+\s*$/.test(text)
    ? base === 10 && !/^\s*[-+]?\d+\s*$/.test(text)
      ? NaN
      : parseInt(text, base)
    : NaN;
  return Number.isNaN(found)
    ? raise('ValueError', `invalid literal for int() with base ${base}: ${shown(value)}`)
    : found;
};

const float = (value: Value): Value => {
  const n = numberOf(value) ?? (textOf(value).trim() === '' ? NaN : Number(textOf(value)));
  return Number.isNaN(n) ? raise('ValueError', `could not convert string to float: ${shown(value)}`) : new Float(n);
};

export function* range([a = 0, b, step = 1]: readonly Value[]): Generator<number> {
  const [from, to, by] = b === undefined ? [0, Number(a), 1] : [Number(a), Number(b), Number(step)];
  if (by === 0) raise('ValueError', 'range() arg 3 must not be zero');
  for (let n = from; by > 0 ? n < to : n > to; n += by) yield n;
}

/** The smallest or the largest of the arguments, or of a list. */
const best = (sign: number): Call =>
  function* (args, named, py) {
    const items = args.length === 1 ? itemsOf(args[0] as Value) : args;
    const list = yield* sorted(items, { key: named['key'] }, py);
    return (sign < 0 ? list[0] : list.at(-1)) ?? named['default'] ?? raise('ValueError', 'arg is an empty sequence');
  };

const isA = (value: Value, type: Value): boolean => {
  if (type instanceof Tuple) return type.items.some((each) => isA(value, each));
  if (type instanceof Class) return value instanceof Thing && value.type.is(type);
  return (
    type instanceof Native && (typeName(value) === type.name || (type.name === 'int' && typeof value === 'boolean'))
  );
};

/** A file object of `open`. Its text is read at once, and written when it is closed or flushed. */
const file: Call = ([name = '', mode = 'r'], _, { self }) => {
  const path = self.resolve(textOf(name));
  const { files } = self.space;
  const how = textOf(mode);
  const given = (text: string): Value => (how.includes('b') ? encoded(text) : text);
  try {
    const text = how.startsWith('r') ? files.readFile(path) : '';
    if (how.startsWith('w')) files.writeFile(path, '');
    let at = 0;
    const method = (key: string, call: Call): [string, Value] => [key, new Native(key, call)];
    const line = (): string =>
      text.slice(at, (at = text.indexOf('\n', at) < 0 ? text.length : text.indexOf('\n', at) + 1));
    return new Thing(new Class('TextIOWrapper'), [
      method('read', () => given(text.slice(at, (at = text.length)))),
      method('readline', () => given(line())),
      method('readlines', () => {
        const lines: string[] = [];
        while (at < text.length) lines.push(line());
        return lines;
      }),
      method('write', ([data = '']) => {
        const added = data instanceof Bytes ? decoded(data) : textOf(data);
        files.writeFile(path, added, { append: true });
        return added.length;
      }),
      method('close', () => null),
    ]);
  } catch (error) {
    if (!(error instanceof Errno)) throw error;
    return error.code === 'ENOENT'
      ? raise('FileNotFoundError', `[Errno 2] No such file or directory: ${shown(name)}`)
      : raise('OSError', error.message);
  }
};

const functions: Readonly<Record<string, Call>> = {
  *print(args, { sep = ' ', end = '\n', file: to }, py) {
    const texts: string[] = [];
    for (const arg of args) texts.push(yield* py.text(arg));
    const line = texts.join(textOf(sep)) + textOf(end);
    yield* to instanceof Thing && to.type.name === 'stderr' ? py.self.printError(line) : py.self.print(line);
    return null;
  },
  *str([value = ''], _, py) {
    return yield* py.text(value);
  },
  repr: ([value = null]) => shown(value),
  int: ([value = 0, base = 10]) => (typeof value === 'bigint' ? value : integer(value, Number(base))),
  float: ([value = 0]) => float(value),
  bool: ([value = false]) => truth(value),
  bytes: ([value = '']) =>
    typeof value === 'string'
      ? encoded(value)
      : new Bytes(
          itemsOf(value)
            .map((n) => String.fromCharCode(Number(n)))
            .join(''),
        ),
  list: ([items = []]) => [...itemsOf(items)],
  tuple: ([items = []]) => new Tuple([...itemsOf(items)]),
  set: ([items = []]) =>
    new Dict(
      itemsOf(items).map((item) => [item, null]),
      true,
    ),
  dict: ([other], named) => {
    const pairs =
      other instanceof Dict
        ? [...other.entries.values()]
        : itemsOf(other ?? []).map((pair) => itemsOf(pair) as [Value, Value]);
    return new Dict([...pairs, ...Object.entries(named).map(([key, value]): [Value, Value] => [key, value ?? null])]);
  },
  len: ([value = '']) => (typeof value === 'string' ? [...value].length : itemsOf(value).length),
  range: (args) => Array.from(range(args), (n, i) => (listLength(i), n)),
  enumerate: ([items = [], start = 0]) => itemsOf(items).map((item, i) => new Tuple([i + Number(start), item])),
  zip: (lists) => {
    const all = lists.map(itemsOf);
    return Array.from(
      { length: Math.min(...all.map((list) => list.length)) },
      (_, i) => new Tuple(all.map((list) => list[i] as Value)),
    );
  },
  reversed: ([items = []]) => [...itemsOf(items)].reverse(),
  sorted: ([items = []], named, py) => sorted(itemsOf(items), named, py),
  *map([call = null, items = []], _, py) {
    const found: Value[] = [];
    for (const item of itemsOf(items)) found.push(yield* py.call(call, [item]));
    return found;
  },
  *filter([call = null, items = []], _, py) {
    const found: Value[] = [];
    for (const item of itemsOf(items)) if (truth(call === null ? item : yield* py.call(call, [item]))) found.push(item);
    return found;
  },
  sum: ([items = [], start = 0]) => {
    const list = [start, ...itemsOf(items)];
    if (list.every(isInteger)) return integerOf(list.reduce((total: bigint, item) => total + BigInt(item), 0n));
    const sum = list.reduce((total: number, item) => total + (numberOf(item) ?? 0), 0);
    return list.some((item) => item instanceof Float) ? new Float(sum) : sum;
  },
  min: best(-1),
  max: best(1),
  abs: ([value = 0]) => {
    if (typeof value === 'bigint') return value < 0 ? -value : value;
    return value instanceof Float ? new Float(Math.abs(value.n)) : Math.abs(Number(value));
  },
  round: ([value = 0, digits]) => {
    const n = numberOf(value) ?? 0;
    return digits === undefined || digits === null ? Math.round(n) : new Float(Number(n.toFixed(Number(digits))));
  },
  any: ([items = []]) => itemsOf(items).some(truth),
  all: ([items = []]) => itemsOf(items).every(truth),
  chr: ([code]) => String.fromCodePoint(Number(code)),
  ord: ([text]) => textOf(text ?? '').codePointAt(0) ?? 0,
  hex: ([n]) => `0x${Number(n).toString(16)}`,
  format: ([value = '', format = '']) => formatted(value, textOf(format)),
  isinstance: ([value = null, type = null]) => isA(value, type),
  callable: ([value = null]) => value instanceof Func || value instanceof Native || value instanceof Class,
  type: ([value = null]) => (value instanceof Thing ? value.type : new Class(typeName(value))),
  getattr: ([value = null, name = '', usual], _, py) =>
    py.find(value, textOf(name)) ?? usual ?? py.attribute(value, textOf(name)),
  hasattr: ([value = null, name = ''], _, py) => py.find(value, textOf(name)) !== undefined,
  *input([question = ''], _, py) {
    yield* py.self.print(textOf(question));
    let line = '';
    for (let next = yield* py.self.stdin.read(1); next !== '\n'; next = yield* py.self.stdin.read(1)) {
      if (next === '') return raise('EOFError', 'EOF when reading a line');
      line += next;
    }
    return line;
  },
  exit: ([code = 0]) => {
    throw new Exit(code === null ? 0 : (numberOf(code) ?? 1), typeof code === 'string' ? code : '');
  },
  open: file,
};

/** Thrown by `sys.exit()`; no Python code catches it. */
export class Exit extends Error {
  readonly code: number;
  constructor(code: number, message: string) {
    super(message);
    this.code = code;
  }
}

export const natives = (calls: Readonly<Record<string, Call>>): Record<string, Value> =>
  Object.fromEntries(Object.entries(calls).map(([name, call]) => [name, new Native(name, call)]));

export const builtins = new Map<string, Value>([...Object.entries(natives(functions)), ...exceptions]);
