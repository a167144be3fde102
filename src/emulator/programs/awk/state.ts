import type { Process } from '../../host/index.ts';
import { bounded, Heap, limits, listLength } from '../../sim/index.ts';
import { printf } from '../../bash/printf.ts';
import { formatGeneral } from '../../text/numbers.ts';
import { TypedRegExp } from '../../text/regex.ts';
import { Failure } from '../shared/options.ts';
import { posixRegex } from '../shared/regex.ts';
import { NUMERIC, toNumber, type Table, type Value } from './values.ts';

/** Variables by name: a value, or an array. */
export type Scope = Map<string, Value | Table>;

/** The most nested calls of functions. */
const DEEPEST = 400;

/** The state of a running program: its variables and arrays, and the current record with its fields. */
export class State {
  readonly heap: Heap;
  readonly #globals: Scope;
  /** The parameters of the present calls of functions, the innermost last. */
  readonly #locals: Scope[] = [];
  /** The record, then its fields. */
  #fields: string[] = [''];
  readonly #regexes = new Map<string, RegExp>();

  constructor(self: Process) {
    this.heap = new Heap(self, () => [this.#globals, this.#locals]);
    this.#globals = new Map<string, Value | Table>(
      Object.entries({
        NR: 0,
        FNR: 0,
        NF: 0,
        FS: ' ',
        OFS: ' ',
        ORS: '\n',
        RS: '\n',
        SUBSEP: '\x1c',
        RSTART: 0,
        RLENGTH: -1,
        CONVFMT: '%.6g',
        OFMT: '%.6g',
        FILENAME: '',
      }),
    );
    this.#globals.set('ENVIRON', new Map([...self.env].map(([name, value]) => [name, { input: value }])));
  }

  /** The value or array of a name; undefined if it was never used. */
  find(name: string): Value | Table | undefined {
    return this.#locals.at(-1)?.get(name) ?? this.#globals.get(name);
  }

  get(name: string): Value {
    const found = this.find(name);
    return found === undefined || found instanceof Map ? '' : found;
  }

  /** A variable as text. */
  textOf(name: string): string {
    return this.text(this.get(name));
  }

  set(name: string, value: Value): void {
    this.#scopeOf(name).set(name, value);
    if (name === 'NF') this.#resize(toNumber(value));
  }

  /** Sets a global variable, even if a function has a parameter of the same name. */
  setGlobal(name: string, value: Value): void {
    this.#globals.set(name, value);
  }

  /** An array, which is created on first use. */
  array(name: string): Table {
    const scope = this.#scopeOf(name);
    const found = scope.get(name);
    if (found instanceof Map) return found;
    const table: Table = new Map();
    scope.set(name, table);
    return table;
  }

  #scopeOf(name: string): Scope {
    const scope = this.#locals.at(-1);
    return scope?.has(name) ? scope : this.#globals;
  }

  /** Begins a function's call with its parameters. */
  enter(parameters: Scope): void {
    if (this.#locals.length > DEEPEST) throw new Failure('function call nesting too deep', 2);
    this.#locals.push(parameters);
  }

  leave(): void {
    this.#locals.pop();
  }

  /** A value as text. @param format the variable with the format for numbers that are not whole */
  text(value: Value, format = 'CONVFMT'): string {
    if (typeof value === 'string') return value;
    if (typeof value === 'object') return value.input;
    if (Number.isInteger(value)) return Math.abs(value) < 1e16 ? String(value) : formatGeneral(value, 16);
    return printf(this.textOf(format), [String(value)], 0).text;
  }

  isTrue(value: Value): boolean {
    if (typeof value === 'number') return value !== 0;
    if (typeof value === 'object' && NUMERIC.test(value.input)) return toNumber(value) !== 0;
    return this.text(value) !== '';
  }

  /** The compiled form of a regular expression. */
  regex(source: string): RegExp {
    const known = this.#regexes.get(source) ?? posixRegex(source, true);
    this.#regexes.set(source, known);
    return known;
  }

  get record(): string {
    return this.#fields[0] ?? '';
  }

  set record(text: string) {
    this.#fields = [text, ...bounded(this.split(text, this.textOf('FS')))];
    this.#globals.set('NF', this.#fields.length - 1);
  }

  /** Field `n`; field 0 is the record. */
  field(n: number): string {
    return this.#fields[n] ?? '';
  }

  setField(n: number, text: string): void {
    if (n === 0) {
      this.record = text;
      return;
    }
    listLength(n);
    while (this.#fields.length <= n) this.#fields.push('');
    this.#fields[n] = text;
    this.#globals.set('NF', this.#fields.length - 1);
    this.#rebuild();
  }

  /** Splits text like FS splits records. */
  split(text: string, separator: string): string[] {
    if (text === '') return [];
    if (separator === ' ')
      return text
        .trim()
        .split(/\s+/)
        .filter((word) => word !== '');
    if (separator === '') return bounded([...text]);
    if (separator.length === 1 && separator !== '\\') return text.split(separator);
    const regex = new TypedRegExp(this.regex(separator).source.replace(/\((?!\?)/g, '(?:'));
    return bounded(text.split(regex, limits.items + 1));
  }

  #resize(count: number): void {
    listLength(count);
    while (this.#fields.length - 1 < count) this.#fields.push('');
    this.#fields.length = count + 1;
    this.#rebuild();
  }

  /** Builds the record again from its fields. */
  #rebuild(): void {
    this.#fields[0] = this.#fields.slice(1).join(this.textOf('OFS'));
  }
}
