import { isPlain, type Plain } from '../../../lab/script/guards.ts';
import { allOf, callOf, type CheckCall } from '../call.ts';
import * as library from '../definitions/index.ts';
import { makeCheck } from '../make.ts';
import { withParts } from '../predicate.ts';
import { readPositional } from './positional.ts';
import { suggestion } from './suggestion.ts';
import { combinators, modifiers, requiredBy, subjects, usersOf, type Check } from './table.ts';
import type { ValueType } from './values.ts';

type Path = readonly (string | number)[];

export interface CheckContext {
  /** The lab's hosts, in their order. */
  readonly hosts: readonly string[];
  /** Receives each mistake, with the keys and indexes that lead to it from the check. */
  readonly report: (path: Path, message: string) => void;
}

/** Also ends the reading of a YAML alias that contains itself. */
const maxDepth = 6;
/** The most checks that one check may contain: with YAML aliases, a short file can hold millions. */
const maxParts = 100;

/**
 * Reads a check as an author writes it: a mapping such as `{ service: shop, running: 6 }`, or a positional list such as
 * `[conv, shop, 6]`. Returns one call per condition, in the order written, and none if the check has a mistake. The calls of
 * `seen` and `never` lack their optional last argument, the text.
 */
export function readNamedCheck(value: unknown, context: CheckContext): CheckCall[] {
  const reader = new CheckReader(context);
  const calls = reader.check(value, [], 0);
  return reader.mistakes > 0 ? [] : calls;
}

const has = (table: object, key: string): boolean => Object.hasOwn(table, key);
const quote = (key: string): string => JSON.stringify(key.slice(0, 64));
const alternatives = (keys: readonly string[]): string => keys.map(quote).join(' or ');

const together = (calls: readonly CheckCall[]): CheckCall[] => (calls.length > 0 ? [allOf(calls)!] : []);

class CheckReader {
  mistakes = 0;
  #parts = 0;
  readonly #context: CheckContext;

  constructor(context: CheckContext) {
    this.#context = context;
  }

  check(value: unknown, path: Path, depth: number): CheckCall[] {
    if (++this.#parts > maxParts)
      return this.#parts > maxParts + 1 ? [] : this.#fail(path, `A check can have at most ${maxParts} parts.`);
    if (depth > maxDepth) return this.#fail(path, `Checks can be nested at most ${maxDepth} levels deep.`);
    if (Array.isArray(value)) {
      const call = readPositional(value, this.#context.hosts, (at, message) => this.#fail([...path, ...at], message));
      return call ? [call] : [];
    }
    if (!isPlain(value)) return this.#fail(path, 'A check must be a mapping, such as { service: web, running: 3 }.');

    const fields = Object.fromEntries(Object.entries(value).filter(([key]) => !has(modifiers, key)));
    const combinator = Object.keys(fields).find((key) => has(combinators, key));
    let calls = combinator ? this.#combination(combinator, fields, path, depth) : this.#subject(fields, path);
    if (has(value, 'confirmed') && this.#value(modifiers.confirmed.type, value, 'confirmed', path))
      calls = calls.map((call) => callOf('confirmed', call));
    if (has(value, 'for')) {
      const seconds = this.#value(modifiers.for.type, value, 'for', path);
      calls = this.#overTime('for', calls, path).map((call) => callOf('lasting', call, seconds));
    }
    return calls;
  }

  #combination(key: string, fields: Plain, path: Path, depth: number): CheckCall[] {
    for (const other of Object.keys(fields).filter((each) => each !== key))
      this.#fail([...path, other], `${quote(other)} can't be next to "${key}". Move it inside, or to its own check.`);
    const value = fields[key];
    const at = [...path, key];
    if (Array.isArray(value) && value.length === 0) return this.#fail(at, `"${key}" needs at least one check.`);
    // A list that starts with a word is one positional check.
    const parts =
      Array.isArray(value) && typeof value[0] !== 'string'
        ? value.flatMap((each, i) => this.check(each, [...at, i], depth + 1))
        : this.check(value, at, depth + 1);
    return key === 'all' ? together(parts) : this.#overTime(key, parts, path).map((call) => callOf(key, call));
  }

  /** Joins the checks that `key` watches over time. Probes are only samples, so they would miss moments. */
  #overTime(key: string, calls: readonly CheckCall[], path: Path): CheckCall[] {
    if (!calls.some((call) => withParts(makeCheck(call, library)).some(({ probe }) => probe))) return together(calls);
    const why = 'because commands and files on hosts are only checked from time to time';
    return this.#fail(
      [...path, key],
      `"${key}" can't be used with this check, ${why}. Check the present state instead.`,
    );
  }

  #subject(fields: Plain, path: Path): CheckCall[] {
    const keys = Object.keys(fields);
    // `service` and `network` are subjects and also fields of other subjects. The subject is the one that knows the most keys.
    const known = (name: string): number => keys.filter((key) => has(subjects[name]!.fields, key)).length;
    const [key] = keys.filter((each) => has(subjects, each)).sort((a, b) => known(b) - known(a));
    if (key === undefined) {
      const names = [...Object.keys(subjects), ...Object.keys(combinators)];
      const mistyped = keys.find((each) => suggestion(each, names) !== '');
      const message = `A check needs a subject: one of ${names.join(', ')}.${suggestion(mistyped, names)}`;
      return this.#fail(mistyped === undefined ? path : [...path, mistyped], message);
    }

    const subject = subjects[key]!;
    const { [key]: value, ...others } = fields;
    if (subject.type) {
      if (isPlain(value))
        return this.#fail([...path, key], `The fields of "${key}" go next to it, as in ${subject.example}.`);
      return this.#conditions(key, [this.#value(subject.type, fields, key, path)], others, path);
    }
    if (isPlain(value) && keys.length === 1) return this.#conditions(key, [], value, [...path, key]);
    return this.#fail([...path, key], `The fields of "${key}" go inside it, as in ${subject.example}.`);
  }

  /** @param name the subject's own value, if it has one */
  #conditions(key: string, name: readonly unknown[], given: Plain, path: Path): CheckCall[] {
    const before = this.mistakes;
    const { fields, alone } = subjects[key]!;
    const values = new Map<string, unknown>();
    for (const field of Object.keys(given)) {
      if (has(fields, field)) values.set(field, this.#value(fields[field]!.type, given, field, path));
      else this.#fail([...path, field], unknownField(key, field));
    }
    if (this.mistakes > before) return [];

    const conditions = [...values.keys()].filter((field) => fields[field]!.check);
    const options = [...values.keys()].filter((field) => !fields[field]!.check);
    for (const [field, message] of combinationMistakes(key, conditions, options))
      this.#fail(field === undefined ? path : [...path, field], message);
    if (this.mistakes > before) return [];

    if (name.includes(undefined)) return [];
    const call = ({ definition, options: own }: Check, ...value: unknown[]): CheckCall => {
      const hasChoice = options.some((option) => definition.exclusive?.includes(option));
      const chosen = Object.entries(own).map(([option, { fallback }]) => [
        option,
        values.get(option) ?? (hasChoice ? undefined : fallback?.(this.#context.hosts)),
      ]);
      return definition(...name, ...value, Object.fromEntries(chosen)).call!;
    };
    return conditions.length === 0
      ? [call(alone!)]
      : conditions.map((field) => call(fields[field]!.check!, values.get(field)));
  }

  #value<T>(type: ValueType<T>, mapping: Plain, key: string, path: Path): T | undefined {
    let problem = `must be ${type.expected}`;
    const value = type.read(mapping[key], { hosts: this.#context.hosts, fail: (why) => void (problem = why) });
    if (value === undefined) this.#fail([...path, key], `"${key}" ${problem}${/[.?]$/.test(problem) ? '' : '.'}`);
    return value;
  }

  #fail(path: Path, message: string): [] {
    this.mistakes++;
    this.#context.report(path, message);
    return [];
  }
}

function unknownField(key: string, field: string): string {
  const start = `"${key}" has no field ${quote(field)}.`;
  if (/^\w+:\S/.test(field)) return `${start} Put a space after the colon.`;
  if (has(modifiers, field)) return `${start} Put it next to "${key}", not inside it.`;
  const own = Object.keys(subjects[key]!.fields);
  const owners = Object.keys(subjects).filter((each) => has(subjects[each]!.fields, field));
  const advice = [
    suggestion(field, [...own, ...Object.keys(modifiers)]),
    owners.length > 0 ? ` It is a field of ${alternatives(owners)}.` : '',
  ].join('');
  return start + (advice || ` Its fields are ${own.join(', ')}.`);
}

/** Options that are missing, have no effect or contradict each other, each with the field to report it at. */
function* combinationMistakes(
  key: string,
  conditions: readonly string[],
  options: readonly string[],
): Generator<readonly [field: string | undefined, message: string]> {
  const subject = subjects[key]!;
  const { fields, alone, example } = subject;
  const checks = conditions.length > 0 ? conditions.map((field) => fields[field]!.check!) : alone ? [alone] : [];
  for (const field of conditions)
    for (const option of requiredBy(fields[field]!.check!))
      if (!options.includes(option)) yield [field, `"${field}" also needs "${option}". ${fields[option]!.description}`];
  for (const option of options)
    if (!checks.some((check) => has(check.options, option)))
      yield [option, `"${option}" only works together with ${alternatives(usersOf(subject, option))}.`];
  const rivals = options.filter((option) => checks.some(({ definition }) => definition.exclusive?.includes(option)));
  if (rivals.length > 1) yield [rivals[1], `Use ${alternatives(rivals)}, but only one of them.`];
  if (conditions.length + options.length === 0 && !alone)
    yield [undefined, `Add a field that says what to check about "${key}", as in ${example}.`];
}
