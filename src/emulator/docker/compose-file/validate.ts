import { parseShort } from '../flags/ports.ts';
import { duration } from '../flags/numbers.ts';
import { composeSchema, newest, type Kind, type Schema } from './schema.ts';
import { checkJson } from '../../text/yaml/decode.ts';
import { isDict, SpecialScalar, type Dict, textOf, type Value } from '../../text/yaml/value.ts';

/** An invalid value. `at` is its path, `(root)` for the file, and `key` the key in it that is not allowed. */
export interface InvalidValue {
  readonly at: string;
  readonly kind: 'type' | 'oneOf' | 'other';
  readonly words: string;
  readonly key?: string;
}

/** The result of a rule. The score tells how well a value matches one of several alternatives. */
interface SchemaResult {
  readonly wrong: InvalidValue[];
  score: number;
}

export const root = '(root)';

/**
 * All violations of the format in a file, for the file's version. If a value matches no alternative, the violations of
 * the closest one follow. Throws Error for an unknown version.
 */
export function violations(file: Dict, version: string): InvalidValue[] {
  const minor = /^3\.(\d+)$/.exec(version)?.[1];
  if (minor === undefined || Number(minor) > newest) throw new Error(`unsupported Compose file version: ${version}`);
  checkJson(file);
  const { wrong } = new Check(Number(minor)).run(composeSchema, file, root);
  if (Number(minor) < 10 && file['version'] === undefined)
    wrong.push({ at: root, kind: 'other', words: 'version is required' });
  return wrong;
}

/**
 * Checks a file against the format of its version. Throws Error for the most specific violation. Models docker/cli
 * compose/schema on xeipuuv/gojsonschema, whose order of checks and scores determine which alternative is reported.
 */
export function validate(file: Dict, version: string): void {
  const wrong = violations(file, version);
  const first = wrong[0];
  if (!first) return;
  let most = 0;
  wrong.forEach((each, i) => {
    const by = depth(each) - depth(wrong[most] as InvalidValue);
    if (by > 0 || (by === 0 && each.kind === 'type' && wrong[most]?.kind !== 'type')) most = i;
  });
  const { at, kind, words } = wrong[most] as InvalidValue;
  const child = wrong[most + 1];
  // If there are several alternatives, the error of the closest one follows.
  throw new Error(`${at} ${kind === 'oneOf' && child ? child.words : words}`);
}

const depth = ({ at }: InvalidValue): number => at.split('.').length;

const human: Partial<Record<Kind, string>> = { object: 'mapping', array: 'list' };

function typeWords(types: readonly Kind[]): string {
  const names = types.map((type) => human[type] ?? type);
  if (names.length < 2) return `must be a ${names[0] ?? ''}`;
  return `must be a ${names.slice(0, -1).join(', ')} or ${names.at(-1) ?? ''}`;
}

function kindOf(given: Value): Kind {
  const value = given instanceof SpecialScalar ? given.json : given;
  if (value === null) return 'null';
  if (Array.isArray(value)) return 'array';
  if (typeof value === 'number') return Number.isInteger(value) ? 'integer' : 'number';
  return typeof value as Kind;
}

const formats: Record<NonNullable<Schema['format']>, (value: Value) => void> = {
  ports: (value) => void parseShort(textOf(value)),
  duration: (value) => void duration(textOf(value)),
};

class Check {
  readonly #minor: number;

  constructor(minor: number) {
    this.#minor = minor;
  }

  run(given: Schema, value: Value, at: string): SchemaResult {
    const schema = given.before && this.#minor < given.before[0] ? given.before[1] : given;
    const kind = kindOf(value);
    const fits = !schema.type || schema.type.some((type) => type === kind || (type === 'number' && kind === 'integer'));
    if (!fits) return { wrong: [{ at: shown(at), kind: 'type', words: typeWords(schema.type ?? []) }], score: -1 };
    const verdict: SchemaResult = { wrong: [], score: 0 };
    this.#alternatives(schema, value, at, verdict);
    if (isDict(value)) this.#keys(schema, value, at, verdict);
    if (Array.isArray(value)) this.#entries(schema, value, at, verdict);
    this.#scalar(schema, value, at, verdict);
    return verdict;
  }

  #alternatives({ oneOf }: Schema, value: Value, at: string, verdict: SchemaResult): void {
    verdict.score++;
    if (!oneOf) return;
    const tried = oneOf.map((schema) => this.run(schema, value, at));
    const matches = tried.filter(({ wrong }) => wrong.length === 0).length;
    if (matches === 1) return;
    say(verdict, { at: shown(at), kind: 'oneOf', words: 'Must validate one and only one schema (oneOf)' });
    if (matches > 0) return;
    const best = tried.reduce((a, b) => (b.score > a.score ? b : a));
    verdict.wrong.push(...best.wrong);
    verdict.score += best.score;
  }

  #keys(
    { properties = {}, patterns = [], closed, required = [] }: Schema,
    value: Dict,
    at: string,
    verdict: SchemaResult,
  ): void {
    const known = new Map<string, Schema>();
    for (const [key, schema] of Object.entries(properties)) {
      const [name = '', since = '0'] = key.split('@');
      if (Number(since) <= this.#minor) known.set(name, schema);
    }
    for (const name of required)
      if (!(name in value)) say(verdict, { at: shown(at), kind: 'other', words: `${name} is required` });
    const names = Object.keys(value).sort();
    if (closed)
      for (const name of names)
        if (!known.has(name) && !patterns.some(([pattern]) => pattern.test(name)))
          say(verdict, {
            at: shown(at),
            kind: 'other',
            words: `Additional property ${name} is not allowed`,
            key: name,
          });
    verdict.score++;
    for (const name of names) {
      const schema = known.get(name) ?? patterns.find(([pattern]) => pattern.test(name))?.[1];
      if (schema) add(verdict, this.run(schema, value[name] as Value, `${at}.${name}`));
    }
  }

  #entries({ items, unique }: Schema, value: readonly Value[], at: string, verdict: SchemaResult): void {
    if (items) value.forEach((entry, i) => add(verdict, this.run(items, entry, `${at}.${i}`)));
    if (unique) {
      const texts = value.map((entry) => JSON.stringify(entry));
      texts.forEach((text, j) => {
        const i = texts.indexOf(text);
        if (i < j) say(verdict, { at: shown(at), kind: 'other', words: `array items[${i},${j}] must be unique` });
      });
    }
    verdict.score++;
  }

  #scalar({ enum: allowed, format, minimum }: Schema, value: Value, at: string, verdict: SchemaResult): void {
    const wrong = (words: string): void => say(verdict, { at: shown(at), kind: 'other', words });
    if (allowed && !allowed.includes(textOf(value)))
      wrong(`${shown(at)} must be one of the following: ${allowed.map((word) => `"${word}"`).join(', ')}`);
    if (format)
      try {
        formats[format](value);
      } catch {
        wrong(`Does not match format '${format}'`);
      }
    if (minimum !== undefined && Number(value) < minimum) wrong(`Must be greater than or equal to ${minimum}`);
    verdict.score++;
  }
}

const shown = (at: string): string => at.replace(/^\(root\)\./, '');

function say(verdict: SchemaResult, wrong: InvalidValue): void {
  verdict.wrong.push(wrong);
  verdict.score -= 2;
}

function add(verdict: SchemaResult, other: SchemaResult): void {
  verdict.wrong.push(...other.wrong);
  verdict.score += other.score;
}
