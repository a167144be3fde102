import { bounded, textLength, type Co } from '../../sim/index.ts';
import type { Process } from '../../host/index.ts';
import { isInteger } from './integers.ts';
import type { Block, Node, Parameter } from './syntax.ts';

/** Python values. None, bool, int and str are JavaScript's own, and a list is an array. */
export type Value =
  | null
  | boolean
  | number
  | bigint
  | string
  | Value[]
  | Float
  | Bytes
  | Tuple
  | Dict
  | Native
  | Func
  | Class
  | Thing
  | Module;

export class Float {
  readonly n: number;
  constructor(n: number) {
    this.n = n;
  }
}

/** A bytes object, as text with one character for each byte. */
export class Bytes {
  readonly text: string;
  constructor(text: string) {
    this.text = text;
  }
}

export class Tuple {
  readonly items: readonly Value[];
  constructor(items: readonly Value[]) {
    this.items = items;
  }
}

/** A dict. A set is a dict without values. */
export class Dict {
  readonly entries = new Map<string, [key: Value, value: Value]>();
  readonly isSet: boolean;

  constructor(pairs: Iterable<readonly [Value, Value]> = [], isSet = false) {
    this.isSet = isSet;
    for (const [key, value] of pairs) this.set(key, value);
  }

  get(key: Value): Value | undefined {
    return this.entries.get(keyOf(key))?.[1];
  }

  set(key: Value, value: Value): void {
    this.entries.set(keyOf(key), [key, value]);
  }

  get keys(): Value[] {
    return [...this.entries.values()].map(([key]) => key);
  }
}

/** Arguments by name. */
export type Named = Readonly<Record<string, Value | undefined>>;
export type Call = (args: readonly Value[], named: Named, py: Interpreter) => Value | Co<Value>;

/** How a block ended: it ran out, or something left it. */
export type BlockExit = undefined | 'break' | 'continue' | { readonly value: Value };

/** What evaluates and executes a program: functions that are written here get it. */
export interface Interpreter {
  readonly self: Process;
  /** The program; its own modules are beside it. */
  readonly path: string;
  readonly folder: string;
  /** `app`, of `/code/app.py`. */
  readonly name: string;
  readonly globals: Scope;
  readonly evaluate: (node: Node, scope: Scope) => Co<Value>;
  readonly execute: (block: Block, scope: Scope) => Co<BlockExit>;
  /** Computing takes virtual time, so that an endless loop can be interrupted. */
  readonly step: () => Co<void>;
  /** Counts a new value against the limits on memory, and returns it. */
  readonly count: (value: Value) => Co<Value>;
  /** Does work, and meanwhile counts data that no global variable leads to. */
  readonly keeping: <T>(data: object, work: Co<T>) => Co<T>;
  readonly call: (callee: Value, args?: readonly Value[], named?: Named) => Co<Value>;
  /** `value.name`; undefined: there is none. */
  readonly find: (value: Value, name: string) => Value | undefined;
  readonly attribute: (value: Value, name: string) => Value;
  /** `str(value)`. */
  readonly text: (value: Value) => Co<string>;
  /** A module by name. The program's own modules run when they are first imported. */
  readonly module: (name: string) => Co<Value>;
  /** The traceback of an uncaught exception. */
  readonly traceback: (error: Raised) => string;
}

/** A function that is written in TypeScript. */
export class Native {
  readonly name: string;
  readonly call: Call;
  constructor(name: string, call: Call) {
    this.name = name;
    this.call = call;
  }
}

/** The names of a function or module, and the scope around it. */
export class Scope {
  readonly names = new Map<string, Value>();
  readonly outer: Scope | undefined;
  /** Names declared as `global` or `nonlocal`. */
  readonly foreign = new Set<string>();

  constructor(outer?: Scope) {
    this.outer = outer;
  }

  get(name: string): Value | undefined {
    return this.names.get(name) ?? (this.names.has(name) ? null : this.outer?.get(name));
  }

  set(name: string, value: Value): void {
    if (!this.foreign.has(name)) this.names.set(name, value);
    else {
      let scope = this.outer;
      while (scope?.outer && !scope.names.has(name)) scope = scope.outer;
      scope?.names.set(name, value);
    }
  }
}

/** A function that the program defines. */
export class Func {
  readonly name: string;
  readonly parameters: readonly (Omit<Parameter, 'usual'> & { readonly usual?: Value })[];
  readonly body: Block;
  readonly scope: Scope;
  constructor(name: string, parameters: Func['parameters'], body: Block, scope: Scope) {
    this.name = name;
    this.parameters = parameters;
    this.body = body;
    this.scope = scope;
  }
}

export class Class {
  readonly name: string;
  readonly bases: readonly Class[];
  readonly attributes: Map<string, Value>;
  /** Whether the class belongs to a library, whose real version has more attributes. */
  readonly partial: boolean;
  constructor(
    name: string,
    bases: readonly Class[] = [],
    attributes: Iterable<readonly [string, Value]> = [],
    partial = false,
  ) {
    this.partial = partial;
    this.name = name;
    this.bases = bases;
    this.attributes = new Map(attributes);
  }

  find(name: string): Value | undefined {
    if (this.attributes.has(name)) return this.attributes.get(name);
    return this.bases.map((base) => base.find(name)).find((found) => found !== undefined);
  }

  is(other: Class): boolean {
    return this === other || this.bases.some((base) => base.is(other));
  }
}

/** An instance of a class. */
export class Thing {
  readonly type: Class;
  readonly attributes: Map<string, Value>;
  constructor(type: Class, attributes: Iterable<readonly [string, Value]> = []) {
    this.type = type;
    this.attributes = new Map(attributes);
  }
}

/** A module: functions and constants by name. */
export class Module {
  readonly name: string;
  readonly attributes: Map<string, Value>;
  constructor(name: string, attributes: Readonly<Record<string, Value>>) {
    this.name = name;
    this.attributes = new Map(Object.entries(attributes));
  }
}

/** A raised exception. */
export class Raised extends Error {
  readonly value: Thing;
  /** The traceback: line numbers of the program, the innermost first. */
  readonly lines: number[] = [];
  constructor(value: Thing) {
    super(value.type.name);
    this.value = value;
  }
}

const exception = new Class('Exception');
/** Exceptions by name, with their base classes. */
export const exceptions = new Map<string, Class>([
  ['Exception', exception],
  ['BaseException', exception],
]);
for (const line of [
  'ArithmeticError LookupError ImportError NameError OSError RuntimeError SyntaxError TypeError ValueError AttributeError AssertionError StopIteration',
  'ZeroDivisionError:ArithmeticError KeyError:LookupError IndexError:LookupError ModuleNotFoundError:ImportError',
  'FileNotFoundError:OSError ConnectionError:OSError TimeoutError:OSError NotImplementedError:RuntimeError',
  'ConnectionRefusedError:ConnectionError KeyboardInterrupt:BaseException',
])
  for (const word of line.split(' ')) {
    const [name = '', base = 'Exception'] = word.split(':');
    exceptions.set(name, new Class(name, [exceptions.get(base) ?? exception]));
  }
exceptions.set('IOError', exceptions.get('OSError') ?? exception);

export function raise(type: string | Class, message: Value): never {
  const found = typeof type === 'string' ? (exceptions.get(type) ?? exception) : type;
  throw new Raised(new Thing(found, [['args', new Tuple([message])]]));
}

export const typeName = (value: Value): string => {
  if (value === null) return 'NoneType';
  if (typeof value === 'boolean') return 'bool';
  if (typeof value === 'number' || typeof value === 'bigint') return 'int';
  if (typeof value === 'string') return 'str';
  if (Array.isArray(value)) return 'list';
  if (value instanceof Float) return 'float';
  if (value instanceof Bytes) return 'bytes';
  if (value instanceof Tuple) return 'tuple';
  if (value instanceof Dict) return value.isSet ? 'set' : 'dict';
  if (value instanceof Thing) return value.type.name;
  return value instanceof Class ? 'type' : value instanceof Module ? 'module' : 'function';
};

export const truth = (value: Value): boolean => {
  if (value instanceof Float) return value.n !== 0;
  if (value instanceof Bytes) return value.text !== '';
  if (value instanceof Tuple) return value.items.length > 0;
  if (value instanceof Dict) return value.entries.size > 0;
  return Array.isArray(value) ? value.length > 0 : Boolean(value);
};

/** The value as a number; undefined if it is none. */
export const numberOf = (value: Value): number | undefined =>
  typeof value === 'number' || typeof value === 'bigint' || typeof value === 'boolean'
    ? Number(value)
    : value instanceof Float
      ? value.n
      : undefined;

const ids = new WeakMap<object, number>();
let last = 0x7f0000000000;
const idOf = (value: object): number => {
  if (!ids.has(value)) ids.set(value, (last += 64));
  return ids.get(value) ?? 0;
};

/** A key for dicts, which is the same for equal values. */
function keyOf(value: Value): string {
  const n = numberOf(value);
  if (n !== undefined) return `n${typeof value === 'bigint' ? value : n}`;
  if (value === null) return 'None';
  if (typeof value === 'string') return `s${value}`;
  if (value instanceof Bytes) return `b${value.text}`;
  if (value instanceof Tuple) return `(${value.items.map((item) => JSON.stringify(keyOf(item))).join()})`;
  if (Array.isArray(value) || value instanceof Dict) return raise('TypeError', `unhashable type: '${typeName(value)}'`);
  return `o${String(idOf(value as object))}`;
}

export function equal(a: Value, b: Value): boolean {
  if (isInteger(a) && isInteger(b)) return order(a, b) === 0;
  const [x, y] = [numberOf(a), numberOf(b)];
  if (x !== undefined || y !== undefined) return x === y;
  if (Array.isArray(a) && Array.isArray(b))
    return a.length === b.length && a.every((item, i) => equal(item, b[i] ?? null));
  if (a instanceof Tuple && b instanceof Tuple) return equal([...a.items], [...b.items]);
  if (a instanceof Bytes && b instanceof Bytes) return a.text === b.text;
  if (a instanceof Dict && b instanceof Dict)
    return a.entries.size === b.entries.size && a.keys.every((key) => equal(a.get(key) ?? null, b.get(key) ?? null));
  return a === b;
}

/** Compares two values for sorting: less than 0, 0 or greater than 0. */
export function order(a: Value, b: Value): number {
  if (isInteger(a) && isInteger(b)) return a < b ? -1 : Number(a > b);
  const [x, y] = [numberOf(a), numberOf(b)];
  if (x !== undefined && y !== undefined) return x - y;
  if (typeof a === 'string' && typeof b === 'string') return a < b ? -1 : Number(a > b);
  const [p, q] = [a, b].map((each) => (each instanceof Tuple ? each.items : each));
  if (Array.isArray(p) && Array.isArray(q)) {
    const at = p.findIndex((item: Value, i) => i >= q.length || !equal(item, q[i] as Value));
    return at < 0 ? p.length - q.length : at >= q.length ? 1 : order(p[at] as Value, q[at] as Value);
  }
  return raise('TypeError', `'<' not supported between instances of '${typeName(a)}' and '${typeName(b)}'`);
}

const floated = (n: number): string =>
  Number.isInteger(n) && Math.abs(n) < 1e16
    ? `${String(n)}.0`
    : String(n)
        .replace('Infinity', 'inf')
        .replace('NaN', 'nan')
        .replace(/e([-+])(\d)$/, 'e$10$2');

function quoted(text: string): string {
  const quote = text.includes("'") && !text.includes('"') ? '"' : "'";
  const marks: Readonly<Record<string, string>> = {
    '\n': '\\n',
    '\r': '\\r',
    '\t': '\\t',
    '\\': '\\\\',
    [quote]: `\\${quote}`,
  };
  return (
    quote +
    text.replace(
      /[^ -~\u00a1-\uffff]|['"\\]/g,
      (c) => marks[c] ?? (/['"]/.test(c) ? c : `\\x${c.charCodeAt(0).toString(16).padStart(2, '0')}`),
    ) +
    quote
  );
}

/** A list may contain another one many times, so its text can be far larger than its memory. */
function listed<T>(items: readonly T[], show: (item: T) => string): string {
  let length = 0;
  return items
    .map((item) => {
      const text = show(item);
      textLength((length += text.length + 2));
      return text;
    })
    .join(', ');
}

/** `repr(value)`. */
export function shown(value: Value): string {
  if (value === null) return 'None';
  if (typeof value === 'boolean') return value ? 'True' : 'False';
  if (typeof value === 'number' || typeof value === 'bigint') return String(isInteger(value) ? BigInt(value) : value);
  if (typeof value === 'string') return quoted(value);
  if (value instanceof Float) return floated(value.n);
  if (value instanceof Bytes)
    return `b${quoted(value.text).replace(/[\x7f-\xff]/g, (c) => `\\x${c.charCodeAt(0).toString(16)}`)}`;
  if (Array.isArray(value)) return `[${listed(value, shown)}]`;
  if (value instanceof Tuple) return `(${listed(value.items, shown)}${value.items.length === 1 ? ',' : ''})`;
  if (value instanceof Dict) {
    const pairs = listed([...value.entries.values()], ([key, item]) =>
      value.isSet ? shown(key) : `${shown(key)}: ${shown(item)}`,
    );
    return value.isSet && pairs.length === 0 ? 'set()' : `{${pairs}}`;
  }
  if (value instanceof Thing) {
    const { type } = value;
    const args = value.attributes.get('args');
    if (args instanceof Tuple) return `${type.name}${shown(args).replace(/,\)$/, ')')}`;
    return `<__main__.${type.name} object at 0x${idOf(value).toString(16)}>`;
  }
  if (value instanceof Class) return `<class '${value.name}'>`;
  return value instanceof Module
    ? `<module '${value.name}'>`
    : `<function ${value.name} at 0x${idOf(value).toString(16)}>`;
}

/** `str(value)`, unless the program defines it. */
export function textOf(value: Value): string {
  if (typeof value === 'string') return value;
  const args = value instanceof Thing ? value.attributes.get('args') : undefined;
  if (args instanceof Tuple) {
    const [only] = args.items;
    const isKey = value instanceof Thing && value.type.name === 'KeyError';
    return args.items.length === 1 && only !== undefined && !isKey
      ? textOf(only)
      : args.items.length === 0
        ? ''
        : shown(isKey && only !== undefined ? only : args);
  }
  return shown(value);
}

/** The items of a value in a loop. */
export function itemsOf(value: Value): readonly Value[] {
  if (Array.isArray(value)) return value;
  if (value instanceof Tuple) return value.items;
  if (typeof value === 'string') return bounded([...value]);
  if (value instanceof Dict) return value.keys;
  if (value instanceof Bytes) return [...value.text].map((c) => c.charCodeAt(0));
  return raise('TypeError', `'${typeName(value)}' object is not iterable`);
}
