import { isDict, SpecialScalar, textOf, type Dict, type Value } from '../../../text/yaml/value.ts';
import { byName, sortedDeep } from '../../compose-file/print.ts';
import { Failure, messageOf } from '../../failure.ts';

/* The building blocks of the Compose model. A shape knows how a value is read, merged and printed. */

export type Format = 'yaml' | 'json';

export interface Shape {
  /** Checks a value and converts it to its long form. Throws InvalidValue or Failure. */
  readonly read: (value: Value, path: string) => Value;
  /** Merges the long form of a later file into that of an earlier one. */
  readonly merge: (base: Value, over: Value) => Value;
  /** What is printed for a long form; undefined to leave it out. */
  readonly show: (value: Value, format: Format) => Value | undefined;
  /** What JSON has where the value is absent. */
  readonly absentInJson?: Value;
}

/** A value that the schema of the Compose specification does not allow. */
export class InvalidValue extends Error {}

export const isList = (value: Value | undefined): value is readonly Value[] => Array.isArray(value);
export const dictOf = (value: Value | undefined): Dict => (isDict(value) ? value : {});
export const listOf = (value: Value | undefined): readonly Value[] => (isList(value) ? value : []);

export const mapValues = (dict: Dict, change: (value: Value, key: string) => Value): Dict =>
  Object.fromEntries(Object.entries(dict).map(([key, value]) => [key, change(value, key)]));

function mustBe(what: string, path: string): never {
  throw new InvalidValue(`${path} must be a ${what}`);
}

const below = (path: string, key: string | number): string => (path === '' ? `${key}` : `${path}.${key}`);
const isScalar = (value: Value): boolean => value instanceof SpecialScalar || typeof value !== 'object';

/** A value that a later file replaces. It is not printed if it is one of `zeros`. */
export const scalar = (read: Shape['read'], zeros: readonly Value[] = []): Shape => ({
  read,
  merge: (_, over) => over,
  show: (value) => (zeros.includes(value) ? undefined : value),
});

/** Converts the text of a scalar, which may come from a variable. */
export const parsed = (what: string, parse: (text: string) => Value, zeros: readonly Value[] = []): Shape =>
  scalar((value, path) => {
    if (!isScalar(value)) mustBe(what, path);
    try {
      return parse(textOf(value));
    } catch (error) {
      throw new Failure(`error while interpolating ${path}: failed to cast to expected type: ${messageOf(error)}`);
    }
  }, zeros);

export const text: Shape = scalar((value, path) => (typeof value === 'string' ? value : mustBe('string', path)), ['']);

export const notEmulated: Shape = scalar((_, path) => {
  throw new Failure(`\`${path.split('.').at(-1) ?? ''}\` is not emulated by Swarmbox in docker compose config`);
});

/** A shape that also has short forms, which `expand` converts to the long one. */
export const expanded = (shape: Shape, expand: (value: Value, path: string) => Value): Shape => ({
  ...shape,
  read: (value, path) => shape.read(expand(value, path), path),
});

export const replaced = (shape: Shape): Shape => ({ ...shape, merge: (_, over) => over });

/** Lists are joined. With `keyOf`, an entry takes the place of an earlier one with the same key. */
export function list(entry: Shape, keyOf?: (entry: Value) => string): Shape {
  const unique = (entries: readonly Value[]): readonly Value[] =>
    keyOf ? [...new Map(entries.map((each) => [keyOf(each), each])).values()] : entries;
  return {
    read: (value, path) =>
      isList(value) ? unique(value.map((each, i) => entry.read(each, below(path, i)))) : mustBe('array', path),
    merge: (base, over) => unique([...listOf(base), ...listOf(over)]),
    show: (value, format) =>
      listOf(value).length > 0 ? listOf(value).map((each) => entry.show(each, format) ?? each) : undefined,
  };
}

const mergeDicts =
  (shapeOf: (key: string) => Shape | undefined): Shape['merge'] =>
  (base, over) => ({
    ...dictOf(base),
    ...mapValues(dictOf(over), (value, key) => {
      const earlier = dictOf(base)[key] ?? null;
      return earlier === null ? value : (shapeOf(key)?.merge(earlier, value) ?? value);
    }),
  });

/** A map with the user's own keys, which are printed in order. */
export const map = (entry: Shape): Shape => ({
  read: (value, path) =>
    isDict(value) ? mapValues(value, (each, key) => entry.read(each, below(path, key))) : mustBe('mapping', path),
  merge: mergeDicts(() => entry),
  show(value, format) {
    const entries = byName(dictOf(value)).map(([key, each]) => [key, entry.show(each, format) ?? each] as const);
    return entries.length > 0 ? Object.fromEntries(entries) : undefined;
  },
});

/** A map with fixed keys, which are printed in this order, before any extensions (`x-…`). It may be null. */
export function struct(fields: Readonly<Record<string, Shape>>): Shape {
  const shapeOf = (key: string): Shape | undefined => (Object.hasOwn(fields, key) ? fields[key] : undefined);
  return {
    read(value, path) {
      if (value === null) return null;
      if (!isDict(value)) mustBe('mapping', path);
      const unknown = Object.keys(value).filter((key) => !shapeOf(key) && !key.startsWith('x-'));
      if (unknown.length > 0)
        throw new InvalidValue(
          `${path} additional properties ${unknown.map((key) => `'${key}'`).join(', ')} not allowed`,
        );
      return mapValues(
        value,
        (each, key) => shapeOf(key)?.read(each, below(path, key)) ?? (shapeOf(key) ? null : each),
      );
    },
    merge: (base, over) => (over === null ? base : mergeDicts(shapeOf)(base, over)),
    show(value, format) {
      if (!isDict(value)) return undefined;
      const known = Object.entries(fields).flatMap(([key, { show, absentInJson }]) => {
        const shown = value[key] === undefined ? undefined : show(value[key], format);
        const printed = shown === undefined && format === 'json' ? absentInJson : shown;
        return printed === undefined ? [] : [[key, printed] as const];
      });
      return { ...Object.fromEntries(known), ...(format === 'yaml' ? extensionsOf(value) : {}) };
    },
  };
}

export const extensionsOf = (dict: Dict): Dict =>
  sortedDeep(Object.fromEntries(Object.entries(dict).filter(([key]) => key.startsWith('x-')))) as Dict;

/** A struct that YAML leaves out if it is empty, and that JSON always has. */
export function embedded(fields: Readonly<Record<string, Shape>>): Shape {
  const shape = struct(fields);
  const show: Shape['show'] = (value, format) => {
    const shown = dictOf(shape.show(value, format));
    return Object.keys(shown).length > 0 ? shown : undefined;
  };
  return { ...shape, show, absentInJson: {} };
}
