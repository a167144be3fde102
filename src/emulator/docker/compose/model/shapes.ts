import { isDict, textOf, type Dict, type Value } from '../../../text/yaml/value.ts';
import { byName, sortedDeep } from '../../compose-file/print.ts';
import { Failure, messageOf } from '../../failure.ts';
import {
  derived,
  entriesOf,
  fieldsOf,
  hasEntries,
  hasFields,
  InvalidValue,
  isReset,
  mapFields,
  partAt,
  valueOf,
  withFields,
  type Part,
} from './parts.ts';

/* The building blocks of the Compose model. A shape knows how a value is read, merged and printed. */

/** The two formats of `docker compose config`, and that of the reader's own result. */
export type Format = 'yaml' | 'json' | 'model';

export interface Shape {
  /** Checks a value and converts it to its long form. Throws Error. */
  readonly read: (part: Part) => Part;
  /** Merges the long form of a later file into that of an earlier one. */
  readonly merge: (base: Part, over: Part) => Part;
  /** What is printed for a long form; undefined to leave it out. */
  readonly show: (value: Value, format: Format) => Value | undefined;
  /** What JSON has where the value is absent. */
  readonly absentInJson?: Value;
  /** Whether its key is refused unless the reader `readsNewerKeys`. */
  readonly isNewer?: boolean;
}

const isList = (value: Value | undefined): value is readonly Value[] => Array.isArray(value);
export const dictOf = (value: Value | undefined): Dict => (isDict(value) ? value : {});
export const listOf = (value: Value | undefined): readonly Value[] => (isList(value) ? value : []);

export const mapValues = (dict: Dict, change: (value: Value, key: string) => Value): Dict =>
  Object.fromEntries(Object.entries(dict).map(([key, value]) => [key, change(value, key)]));

export function mustBe(what: string, part: Part): never {
  throw new InvalidValue(part, `must be a ${what}`);
}

export const quotedList = (names: readonly string[]): string => names.map((name) => `'${name}'`).join(', ');

export function refuseKeys(part: Part, isAllowed: (key: string) => boolean): void {
  const unknown = [...fieldsOf(part).keys()].filter((key) => !isAllowed(key));
  if (unknown.length > 0) throw new InvalidValue(part, `additional properties ${quotedList(unknown)} not allowed`);
}

/** A value that a later file replaces. It is not printed if it is one of `zeros`. */
export const scalar = (read: (part: Part) => Value, zeros: readonly Value[] = []): Shape => ({
  read: (part) => derived(part, read(part)),
  merge: (_, over) => over,
  show: (value) => (zeros.includes(value) ? undefined : value),
});

/** The text of a string, a number or a boolean. */
export const scalarText = (part: Part, what: string): string =>
  part.content === null || hasFields(part) || hasEntries(part) ? mustBe(what, part) : textOf(valueOf(part));

/** Converts the text of a scalar, which may come from a variable. */
export const parsed = (what: string, parse: (text: string, part: Part) => Value, zeros: readonly Value[] = []): Shape =>
  scalar((part) => {
    const written = scalarText(part, what);
    try {
      return parse(written, part);
    } catch (error) {
      if (error instanceof Failure) throw error;
      throw new Failure(
        `error while interpolating ${part.path.join('.')}: failed to cast to expected type: ${messageOf(error)}`,
      );
    }
  }, zeros);

/** A string, which `convert` may check or change. */
export const textWith = (convert: (text: string, part: Part) => string): Shape =>
  scalar((part) => (typeof part.content === 'string' ? convert(part.content, part) : mustBe('string', part)), ['']);

export const text: Shape = textWith((written) => written);

/** A shape that also has short forms, which `expand` converts to the long one. */
export const expanded = (shape: Shape, expand: (part: Part) => Part): Shape => ({
  ...shape,
  read: (part) => shape.read(expand(part)),
});

/** A shape whose long form gets a last change. */
export const refined = (shape: Shape, refine: (part: Part) => Part): Shape => ({
  ...shape,
  read: (part) => refine(shape.read(part)),
});

/** A key of the Compose specification that the emulated version doesn't know yet. It's never printed. */
export const newer = (shape: Shape): Shape => ({
  ...shape,
  isNewer: true,
  show: (value, format) => (format === 'model' ? shape.show(value, format) : undefined),
});

export const replaced = (shape: Shape): Shape => ({ ...shape, merge: (_, over) => over });

/** Lists are joined, without repeating an entry. With `keyOf`, an entry replaces an earlier one with the same key. */
export function list(entry: Shape, keyOf?: (entry: Value) => string): Shape {
  const unique = (entries: readonly Part[], key: (entry: Value) => string): Part[] => [
    ...new Map(entries.map((each) => [key(valueOf(each)), each])).values(),
  ];
  return {
    read(part) {
      const entries = hasEntries(part) ? entriesOf(part).map(entry.read) : mustBe('array', part);
      return { ...part, content: keyOf ? unique(entries, keyOf) : entries };
    },
    merge: (base, over) => ({ ...base, content: unique([...entriesOf(base), ...entriesOf(over)], keyOf ?? textOf) }),
    show: (value, format) =>
      listOf(value).length > 0 ? listOf(value).map((each) => entry.show(each, format) ?? each) : undefined,
  };
}

/** A field with a tag, or without an earlier value, is not merged. An invalid null leaves the earlier value. */
function mergeField(shape: Shape, base: Part | undefined, over: Part): Part {
  if (!base || base.content === null || over.tag) return over;
  return over.content === null && over.problem !== undefined ? base : shape.merge(base, over);
}

const mergeFields =
  (shapeOf: (key: string) => Shape): Shape['merge'] =>
  (base, over) =>
    withFields(base, [
      ...fieldsOf(base),
      ...[...fieldsOf(over)]
        .filter(([, field]) => !(base.isKeptAsList && isReset(field)))
        .map(([key, field]) => [key, mergeField(shapeOf(key), partAt(base, key), field)] as const),
    ]);

/** A map with the user's own keys, which are printed in order. */
export const map = (entry: Shape): Shape => ({
  read: (part) => (hasFields(part) ? mapFields(part, entry.read) : mustBe('mapping', part)),
  merge: mergeFields(() => entry),
  show(value, format) {
    const entries = byName(dictOf(value)).map(([key, each]) => [key, entry.show(each, format) ?? each] as const);
    return entries.length > 0 ? Object.fromEntries(entries) : undefined;
  },
});

/** A value that isn't checked, such as that of an `x-…` key. */
export const extension: Shape = {
  read: (part) => part,
  merge(base, over) {
    if (hasFields(base) && hasFields(over)) return map(extension).merge(base, over);
    return hasEntries(base) && hasEntries(over) ? list(extension).merge(base, over) : over;
  },
  show: (value) => value,
};

/** Whether a null is valid only shows once the files are merged. */
function readField(shape: Shape, field: Part): Part {
  try {
    return shape.read(field);
  } catch (error) {
    if (field.content === null && error instanceof InvalidValue) return { ...field, problem: error.problem };
    throw error;
  }
}

/** A map with fixed keys, which are printed in this order, before any extensions (`x-…`). It may be null. */
export function struct(fields: Readonly<Record<string, Shape>>, required: readonly string[] = []): Shape {
  const shapes = new Map(Object.entries(fields));
  const shapeOf = (key: string): Shape => shapes.get(key) ?? extension;
  return {
    read(part) {
      if (part.content === null && required.length === 0) return part;
      if (!hasFields(part)) mustBe('mapping', part);
      const isKnown = (key: string): boolean =>
        shapes.has(key) && (!shapeOf(key).isNewer || part.source.readsNewerKeys);
      refuseKeys(part, (key) => isKnown(key) || key.startsWith('x-'));
      const missing = required.filter((key) => !partAt(part, key));
      const problem = `missing ${missing.length > 1 ? 'properties' : 'property'} ${quotedList(missing)}`;
      return { ...mapFields(part, (field, key) => readField(shapeOf(key), field)), ...(missing[0] && { problem }) };
    },
    merge: mergeFields(shapeOf),
    show(value, format) {
      if (!isDict(value)) return undefined;
      const known = [...shapes].flatMap(([key, { show, absentInJson }]) => {
        const shown = value[key] === undefined ? undefined : show(value[key], format);
        const printed = shown === undefined && format === 'json' ? absentInJson : shown;
        return printed === undefined ? [] : [[key, printed] as const];
      });
      return { ...Object.fromEntries(known), ...(format === 'json' ? {} : extensionsOf(value)) };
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
