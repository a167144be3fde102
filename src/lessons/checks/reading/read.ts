import { isPlain, type Plain } from '../../../lab/script/guards.ts';
import { didYouMean, instead, phrase, quoted, type Flaw, type Path, type Phrase } from '../../../validation/mistake.ts';
import { mustBe } from '../../../validation/schemas.ts';
import { allOf, callOf, type CheckCall } from '../call.ts';
import * as library from '../definitions/index.ts';
import { makeCheck } from '../make.ts';
import { needsProbe } from '../predicate.ts';
import { inlineYaml, namedForm } from './positional.ts';
import { combinators, modifiers, preconditions, requiredBy, subjects, usersOf, type Check } from './table.ts';
import type { ValueType } from './values.ts';

export interface CheckContext {
  /** The lab's hosts, in their order. */
  readonly hosts: readonly string[];
  /** Receives each mistake, with the keys and indexes that lead to it from the check. */
  readonly report: (path: Path, flaw: Flaw) => void;
}

/** Also ends the reading of a YAML alias that contains itself. */
const maxDepth = 6;
/** The most checks that one check may contain: with YAML aliases, a short file can hold millions. */
const maxParts = 100;

/**
 * Reads a check as an author writes it, such as `{ service: shop, running: 6 }`. Returns one call per condition, in the
 * order written, and none if the check has a mistake. The calls of `seen` and `never` lack their optional last argument,
 * the text.
 */
export function readNamedCheck(value: unknown, context: CheckContext): CheckCall[] {
  const reader = new CheckReader(context);
  const calls = reader.check(value, [], 0);
  return reader.mistakes > 0 ? [] : calls;
}

const generalFields = { ...modifiers, ...preconditions };

const has = (table: object, key: string): boolean => Object.hasOwn(table, key);
const alternatives = (keys: readonly string[]): string | Phrase =>
  keys.length > 1
    ? phrase('checks.or', { first: quoted(keys[0]!), second: alternatives(keys.slice(1)) })
    : quoted(keys[0]!);

/** `service` and `network` are subjects and also fields of other subjects. The subject is the one that knows the most keys. */
export function subjectOf(check: Plain): string | undefined {
  const keys = Object.keys(check);
  const known = (name: string): number => keys.filter((key) => has(subjects[name]!.fields, key)).length;
  return keys.filter((each) => has(subjects, each)).sort((a, b) => known(b) - known(a))[0];
}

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
      return this.#parts > maxParts + 1 ? [] : this.#fail(path, phrase('checks.tooManyParts', { max: maxParts }));
    if (depth > maxDepth) return this.#fail(path, phrase('checks.tooDeep', { max: maxDepth }));
    if (!isPlain(value)) return this.#fail(path, notAMapping(value));

    const fields = Object.fromEntries(Object.entries(value).filter(([key]) => !has(generalFields, key)));
    const combinator = Object.keys(fields).find((key) => has(combinators, key));
    let calls = combinator ? this.#combination(combinator, fields, path, depth) : this.#subject(fields, path);
    if (has(value, 'confirmed') && this.#value(modifiers.confirmed.type, value, 'confirmed', path))
      calls = calls.map((call) => callOf('confirmed', call));
    if (has(value, 'for')) {
      const seconds = this.#value(modifiers.for.type, value, 'for', path);
      calls = this.#overTime('for', calls, path).map((call) => callOf('lasting', call, seconds));
    }
    if (!has(value, 'once')) return calls;
    const [condition] = this.#overTime('once', this.check(value['once'], [...path, 'once'], depth + 1), path);
    return condition ? calls.map((call) => callOf('once', call, condition)) : [];
  }

  #combination(key: string, fields: Plain, path: Path, depth: number): CheckCall[] {
    for (const other of Object.keys(fields).filter((each) => each !== key))
      this.#fail([...path, other], phrase('checks.besideCombinator', { name: quoted(other), key }));
    const value = fields[key];
    const at = [...path, key];
    if (Array.isArray(value) && value.length === 0) return this.#fail(at, phrase('checks.emptyCombinator', { key }));
    // A list that starts with a word is one check in the positional notation, which is refused as a whole.
    const parts =
      Array.isArray(value) && typeof value[0] !== 'string'
        ? value.flatMap((each, i) => this.check(each, [...at, i], depth + 1))
        : this.check(value, at, depth + 1);
    return key === 'all' ? together(parts) : this.#overTime(key, parts, path).map((call) => callOf(key, call));
  }

  /** Joins the checks that `key` watches over time. Probes are only samples, so they would miss moments. */
  #overTime(key: string, calls: readonly CheckCall[], path: Path): CheckCall[] {
    if (!calls.some((call) => needsProbe(makeCheck(call, library)))) return together(calls);
    return this.#fail([...path, key], phrase('checks.sampled', { key }));
  }

  #subject(fields: Plain, path: Path): CheckCall[] {
    const keys = Object.keys(fields);
    const key = subjectOf(fields);
    if (key === undefined) {
      const names = [...Object.keys(subjects), ...Object.keys(combinators)];
      const mistyped = keys.find((each) => didYouMean(each, names).length > 0);
      const flaw = { ...phrase('checks.noSubject', { names: names.join(', ') }), advice: didYouMean(mistyped, names) };
      return this.#fail(mistyped === undefined ? path : [...path, mistyped], flaw);
    }

    const { type, example } = subjects[key]!;
    const { [key]: value, ...others } = fields;
    if (type) {
      if (isPlain(value)) return this.#fail([...path, key], phrase('checks.fieldsBeside', { key, example }));
      return this.#conditions(key, [this.#value(type, fields, key, path)], others, path);
    }
    if (isPlain(value) && keys.length === 1) return this.#conditions(key, [], value, [...path, key]);
    return this.#fail([...path, key], phrase('checks.fieldsInside', { key, example }));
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
    for (const [field, flaw] of combinationMistakes(key, conditions, options))
      this.#fail(field === undefined ? path : [...path, field], flaw);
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
    const { hosts } = this.#context;
    const value = mapping[key];
    const { data } = type.schema(hosts).safeParse(value);
    if (data === undefined)
      this.#fail([...path, key], type.explain?.(value, hosts) ?? instead(mustBe(type.expected), value));
    return data;
  }

  #fail(path: Path, flaw: Flaw): [] {
    this.mistakes++;
    this.#context.report(path, flaw);
    return [];
  }
}

function notAMapping(value: unknown): Flaw {
  if (Array.isArray(value) && value[0] === 'ask') return phrase('checks.positional', { example: '{ question: ID }' });
  const named = namedForm(value);
  if (named) return phrase('checks.positional', { example: inlineYaml(named) });
  return instead(mustBe(phrase('types.check')), value);
}

const unknownField = (key: string, field: string): Flaw => ({
  ...phrase('checks.unknownField', { key, name: quoted(field) }),
  advice: adviceOnField(key, field),
});

function adviceOnField(key: string, field: string): Phrase[] {
  if (/^\w+:\S/.test(field)) return [phrase('advice.space')];
  if (has(generalFields, field)) return [phrase('advice.moveOut', { key })];
  const own = Object.keys(subjects[key]!.fields);
  const owners = Object.keys(subjects).filter((each) => has(subjects[each]!.fields, field));
  const advice = didYouMean(field, [...own, ...Object.keys(generalFields)]);
  if (owners.length > 0) advice.push(phrase('advice.fieldOf', { names: alternatives(owners) }));
  return advice.length > 0 ? advice : [phrase('advice.fields', { names: own.join(', ') })];
}

/** Options that are missing, have no effect or contradict each other, each with the field to report it at. */
function* combinationMistakes(
  key: string,
  conditions: readonly string[],
  options: readonly string[],
): Generator<readonly [field: string | undefined, flaw: Flaw]> {
  const subject = subjects[key]!;
  const { fields, alone, example } = subject;
  const checks = conditions.length > 0 ? conditions.map((field) => fields[field]!.check!) : alone ? [alone] : [];
  for (const field of conditions)
    for (const option of requiredBy(fields[field]!.check!))
      if (!options.includes(option))
        yield [field, phrase('checks.missingOption', { key: field, option, description: fields[option]!.description })];
  for (const option of options)
    if (!checks.some((check) => has(check.options, option)))
      yield [option, phrase('checks.unusedOption', { key: option, names: alternatives(usersOf(subject, option)) })];
  const rivals = options.filter((option) => checks.some(({ definition }) => definition.exclusive?.includes(option)));
  if (rivals.length > 1) yield [rivals[1], phrase('checks.rivalOptions', { names: alternatives(rivals) })];
  if (conditions.length + options.length === 0 && !alone) yield [undefined, phrase('checks.noField', { key, example })];
}
