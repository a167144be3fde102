import { isNumber, isPlain, isText, isBoolean, isWhole, type Plain } from './guards.ts';

/*
 * Reads data that programs wrote: links, scripts, the browser's storage, and requests from other pages and to the class server.
 * A schema returns what it read, without fields that it doesn't know, and notes each mistake with its place.
 *
 * Authors' files are read with zod (`src/validation`). This file stays because every lesson page needs it before its first
 * prompt: it takes 1.3 KB after gzip, and the same features of zod/mini 4.6 take 8.5 KB.
 *
 * `NO_SIDE_EFFECTS` lets the bundler leave out schemas that a script does not use.
 */

export interface Mistake {
  /** Such as `steps[0].title`; empty for the whole value. */
  readonly place: string;
  /** What follows the place in a sentence: `must be a string, not 5`. */
  readonly what: string;
}

/** Its result is only valid if it added nothing to `mistakes`. */
export type Schema<T> = (value: unknown, place: string, mistakes: Mistake[]) => T;

/** A schema for a field that may be missing. */
export interface Optional<T> extends Schema<T> {
  readonly optional: true;
}

export type Fields = Readonly<Record<string, Schema<unknown>>>;

/** The type that a schema reads. */
export type Read<S> = S extends Schema<infer T> ? T : never;
/** The type of an object with these fields. */
export type ReadFields<F extends Fields> = {
  [K in keyof F as F[K] extends Optional<unknown> ? never : K]: Read<F[K]>;
} & { [K in keyof F as F[K] extends Optional<unknown> ? K : never]?: Read<F[K]> };

const quoted = (value: unknown): string => JSON.stringify(String(value).slice(0, 60));

function kindOf(value: unknown): string {
  if (Array.isArray(value)) return 'a list';
  if (isPlain(value)) return 'an object';
  if (isText(value)) return JSON.stringify(value).slice(0, 60);
  return value === null || typeof value === 'number' || isBoolean(value) ? String(value) : `a ${typeof value}`;
}

const mustBe = (should: string, value: unknown): string =>
  value === undefined ? `is missing. It must be ${should}` : `must be ${should}, not ${kindOf(value)}`;

export const anything: Schema<unknown> = (value) => value;

/** @param should what the value must be, in words */
/* @__NO_SIDE_EFFECTS__ */
export const like =
  <T>(test: (value: unknown) => boolean, should: string): Schema<T> =>
  (value, place, mistakes) => {
    if (!test(value)) mistakes.push({ place, what: mustBe(should, value) });
    return value as T;
  };

/* @__NO_SIDE_EFFECTS__ */
export const number = (low: number, high: number, should = `a number from ${low} to ${high}`): Schema<number> =>
  like(isNumber(low, high), should);
/* @__NO_SIDE_EFFECTS__ */
export const whole = (low: number, high: number, should = `a whole number from ${low} to ${high}`): Schema<number> =>
  like(isWhole(low, high), should);
/** A whole number from 0 on. */
export const count: Schema<number> = whole(0, Number.MAX_SAFE_INTEGER);
export const boolean: Schema<boolean> = like(isBoolean, 'true or false');
/* @__NO_SIDE_EFFECTS__ */
export const oneOf = <const T>(...all: readonly T[]): Schema<T> =>
  like((value) => all.includes(value as T), all.length === 1 ? JSON.stringify(all[0]) : `one of ${all.join(', ')}`);
/* @__NO_SIDE_EFFECTS__ */
export const matching = (pattern: RegExp, should: string): Schema<string> =>
  like((value) => isText(value) && pattern.test(value), should);

const anyText = like<string>(isText, 'a string');

/** @param most characters */
/* @__NO_SIDE_EFFECTS__ */
export const text =
  (most = Infinity): Schema<string> =>
  (value, place, mistakes) => {
    if (typeof value === 'string' && value.length > most)
      mistakes.push({ place, what: `is longer than ${most % 1024 ? `${most} characters` : `${most / 1024} KB`}` });
    return anyText(value, place, mistakes);
  };

/* @__NO_SIDE_EFFECTS__ */
export const list =
  <T>(of: Schema<T>, most = Infinity): Schema<T[]> =>
  (value, place, mistakes) => {
    if (!Array.isArray(value)) mistakes.push({ place, what: mustBe('a list', value) });
    else if (value.length > most)
      mistakes.push({ place, what: `has ${value.length} entries, but the limit is ${most}` });
    else return value.map((each, i) => of(each, `${place}[${i}]`, mistakes));
    return [];
  };

/** The fields of an object; none if the value isn't one. */
function fieldsIn(value: unknown, place: string, mistakes: Mistake[]): Plain {
  if (isPlain(value)) return value;
  mistakes.push({ place, what: mustBe('an object', value) });
  return {};
}

/** An object with any keys. */
/* @__NO_SIDE_EFFECTS__ */
export const entries =
  <T>(of: Schema<T>): Schema<Record<string, T>> =>
  (value, place, mistakes) =>
    Object.fromEntries(
      Object.entries(fieldsIn(value, place, mistakes)).map(([key, each]) => [
        key,
        of(each, `${place}[${JSON.stringify(key)}]`, mistakes),
      ]),
    );

/* @__NO_SIDE_EFFECTS__ */
export const optional = <T>(of: Schema<T>): Optional<T> =>
  Object.assign<Schema<T>, { optional: true }>((...all) => of(...all), { optional: true });

/* @__NO_SIDE_EFFECTS__ */
export const record =
  <F extends Fields>(fields: F): Schema<ReadFields<F>> =>
  (value, place, mistakes) => {
    const given = fieldsIn(value, place, mistakes);
    if (given !== value) return {} as ReadFields<F>;
    const read = Object.entries(fields)
      .filter(([name, of]) => given[name] !== undefined || !('optional' in of))
      .map(([name, of]) => [name, of(given[name], place === '' ? name : `${place}.${name}`, mistakes)]);
    return Object.fromEntries(read) as ReadFields<F>;
  };

/** An object that has no other fields than these. */
/* @__NO_SIDE_EFFECTS__ */
export const exactly =
  <F extends Fields>(fields: F): Schema<ReadFields<F>> =>
  (value, place, mistakes) => {
    for (const [name, each] of Object.entries(isPlain(value) ? value : {}))
      if (each !== undefined && !Object.hasOwn(fields, name))
        mistakes.push({ place, what: `has no field ${quoted(name)}` });
    return record(fields)(value, place, mistakes);
  };

/** Objects whose `type` says which other fields they have. */
/* @__NO_SIDE_EFFECTS__ */
export const variants =
  <V extends Readonly<Record<string, Fields>>>(
    kinds: V,
  ): Schema<{ [K in keyof V]: { type: K } & ReadFields<V[K]> }[keyof V]> =>
  (value, place, mistakes) => {
    const { type } = fieldsIn(value, place, mistakes);
    const fields = typeof type === 'string' && Object.hasOwn(kinds, type) ? kinds[type] : undefined;
    if (fields) return { type, ...record(fields)(value, place, mistakes) } as never;
    mistakes.push({ place, what: `has no type ${quoted(type)}. The types are ${Object.keys(kinds).join(', ')}` });
    return {} as never;
  };

export function mistakesIn(schema: Schema<unknown>, value: unknown): readonly Mistake[] {
  const mistakes: Mistake[] = [];
  schema(value, '', mistakes);
  return mistakes;
}

/** A value as its schema reads it; undefined where it has a mistake. */
export function read<T>(schema: Schema<T>, value: unknown): T | undefined {
  const mistakes: Mistake[] = [];
  const found = schema(value, '', mistakes);
  return mistakes.length === 0 ? found : undefined;
}

/** What can be read of an object's entries; the others are left out. `of` is undefined for a key that is not known. */
export function readable<T>(value: unknown, of: (key: string) => Schema<T> | undefined): Record<string, T> {
  const sound = Object.entries(isPlain(value) ? value : {}).flatMap(([key, each]) => {
    const schema = of(key);
    const found = schema && read(schema, each);
    return found === undefined ? [] : [[key, found] as const];
  });
  return Object.fromEntries(sound);
}
