import { checkSteps, listLength } from '../../../sim/index.ts';
import { each, made, pathsOf, update, type Found, type Run } from '../evaluate.ts';
import { deletePaths, get, getPath, setPath, type PathSegment } from '../paths.ts';
import {
  compare,
  described,
  dump,
  isArray,
  isObject,
  JqError,
  operations,
  sortedKeys,
  typeOf,
  type Json,
} from '../values.ts';
import { plainText } from './formats.ts';
import { argument, asArray, asNumber, onValues, type Functions } from './native.ts';

/* jq's functions of arrays and objects. */

function keys(value: Json, sorted = true): readonly (string | number)[] {
  if (isArray(value)) return [...value.keys()];
  if (!isObject(value)) throw new JqError(`${described(value)} has no keys`);
  return sorted ? sortedKeys(value) : Object.keys(value);
}

function has(value: Json, key: Json): boolean {
  if (isArray(value) && typeof key === 'number') return key >= 0 && key < value.length;
  if (isObject(value) && typeof key === 'string') return Object.hasOwn(value, key);
  throw new JqError(`Cannot check whether ${typeOf(value)} has a ${typeOf(key)} key`);
}

function contains(a: Json, b: Json): boolean {
  if (typeOf(a) !== typeOf(b))
    throw new JqError(`${described(a)} and ${described(b)} cannot have their containment checked`);
  const holds = (outer: Json | undefined, inner: Json): boolean =>
    outer !== undefined && typeOf(outer) === typeOf(inner) && contains(outer, inner);
  if (isObject(a) && isObject(b)) return Object.entries(b).every(([key, value]) => holds(a[key], value));
  if (isArray(a) && isArray(b)) checkSteps((a.length * b.length) / 4);
  if (isArray(a) && isArray(b)) return b.every((value) => a.some((item) => holds(item, value)));
  return typeof a === 'string' ? a.includes(b as string) : compare(a, b) === 0;
}

function sum(all: readonly Json[]): Json {
  // Adding these one by one would copy the total each time.
  if (all.length > 0 && all.every(isArray)) return all.flatMap((items) => items);
  if (all.length > 0 && all.every(isObject)) return Object.fromEntries(all.flatMap((each) => Object.entries(each)));
  return all.reduce((total, item) => operations['+']?.(total, item) ?? null, null);
}

const flatten = (value: readonly Json[], depth: number): Json[] =>
  value.flatMap((item) => (isArray(item) && depth > 0 ? flatten(item, depth - 1) : [item]));

/** The positions of a value in an array, of a sequence of values in an array, or of a text in another one. */
function indices(value: Json, of: Json): Json {
  if (value === null) return null;
  if (typeof value === 'string' && typeof of === 'string')
    return of === '' ? null : Array.from(value, (_, at) => at).filter((at) => value.startsWith(of, at));
  if (isArray(of)) return get(value, of);
  return [...asArray(value, `Cannot index ${typeOf(value)} with ${typeOf(of)}`).entries()].flatMap(([at, item]) =>
    compare(item, of) === 0 ? [at] : [],
  );
}

/** An object as a list of its keys and values. */
const toEntries = (value: Json): Json[] => keys(value, false).map((key) => ({ key, value: get(value, key) }));

const keyNames = ['key', 'k', 'name', 'Name', 'Key', 'K'];
const valueNames = ['value', 'v', 'Value'];

/**
 * An object from such a list, whose fields may have several names: jq 1.6 knows key, Key, name, Name, value and Value.
 */
const fromEntries = (entries: readonly Json[]): Json =>
  Object.fromEntries(
    entries.map((entry) => {
      const key = keyNames.map((name) => get(entry, name)).find((found) => found !== null) ?? null;
      return [
        plainText(key),
        get(entry, valueNames.find((name) => isObject(entry) && Object.hasOwn(entry, name)) ?? 'Value'),
      ];
    }),
  );

const valuesOf = (all: Iterable<Found>): Json[] => Array.from(all, ({ value }) => value);

const itemValues = (value: Json): Json[] => valuesOf(each(made(value)));

/** Joins the items to one text; null counts as an empty text. */
function join(value: Json, between: Json): Json {
  const [first = '', ...rest] = itemValues(value).map((item) =>
    item === null ? '' : typeof item === 'number' || typeof item === 'boolean' ? dump(item) : item,
  );
  return sum([sum(['', first]), ...rest.flatMap((item) => [between, item])]);
}

/** Turns rows into columns, and fills short rows with null. */
function transpose(rows: Json): Json {
  const all = itemValues(rows);
  const width = Math.max(0, ...all.map((row) => (isArray(row) ? row.length : 0)));
  return Array.from({ length: width }, (_, column) => all.map((row) => get(row, column)));
}

/** All combinations of one item from each list; the last list varies fastest. */
const combinations = (lists: Json): Json[][] =>
  itemValues(lists).reduce<Json[][]>(
    (begun, list) => {
      const items = itemValues(list);
      listLength(begun.length * items.length * ((begun[0]?.length ?? 0) + 1));
      return begun.flatMap((taken) => items.map((item) => [...taken, item]));
    },
    [[]],
  );

/**
 * The events that jq's `--stream` makes of a value: `[path, leaf]`, and `[path]` after the last item of a container.
 */
function* events(value: Json, path: readonly PathSegment[] = []): Iterable<Json> {
  const inside = isArray(value) || isObject(value) ? keys(value, false) : [];
  for (const key of inside) yield* events(get(value, key), [...path, key]);
  const end = inside.at(-1);
  yield end === undefined ? [path, value] : [[...path, end] as Json];
}

const values = onValues({
  'keys/0': (value) => keys(value),
  'keys_unsorted/0': (value) => keys(value, false),
  'has/1': (value, key = null) => has(value, key),
  'in/1': (key, value = null) => has(value, key),
  'contains/1': (value, part = null) => contains(value, part),
  'inside/1': (part, value = null) => contains(value, part),
  'add/0': (value) => sum(itemValues(value)),
  'join/1': (value, between = null) => join(value, between),
  'reverse/0': (value) =>
    value === null
      ? []
      : typeof value === 'string'
        ? [...value].reverse().join('')
        : [...asArray(value, `Cannot index ${typeOf(value)} with number`)].reverse(),
  'flatten/0': (value) => flatten(itemValues(value), Infinity),
  'flatten/1': (value, depth = 1) => flatten(itemValues(value), asNumber(depth)),
  'transpose/0': transpose,
  'indices/1': (value, of = null) => indices(value, of),
  'index/1': (value, of = null) => get(indices(value, of), 0),
  'rindex/1': (value, of = null) => get(indices(value, of), -1),
  'to_entries/0': toEntries,
  'from_entries/0': (value) => fromEntries(itemValues(value)),
  'setpath/2': (value, path, fresh = null) => setPath(value, path as readonly PathSegment[], fresh),
  'delpaths/1': (value, paths) => deletePaths(value, paths as unknown as readonly (readonly PathSegment[])[], compare),
});

/** Values with the results of a filter for each, sorted by these results. */
function ranked({ value }: Found, [run]: readonly Run[]): { value: Json; key: Json }[] {
  const keyOf = (item: Json): Json => (run ? valuesOf(run(made(item))) : item);
  return asArray(value, `${described(value)} cannot be sorted, as it is not an array`)
    .map((item) => ({ value: item, key: keyOf(item) }))
    .sort((a, b) => compare(a.key, b.key));
}

function groups(input: Found, args: readonly Run[]): Json[][] {
  const found: { key: Json; items: Json[] }[] = [];
  for (const { key, value } of ranked(input, args)) {
    const last = found.at(-1);
    if (last && compare(last.key, key) === 0) last.items.push(value);
    else found.push({ key, items: [value] });
  }
  return found.map(({ items }) => items);
}

/** `sort`, `sort_by(f)` and similar functions. Those without a filter compare the values themselves. */
const order: Functions = Object.fromEntries(
  Object.entries<(input: Found, args: readonly Run[]) => Json>({
    sort: (input, args) => ranked(input, args).map(({ value }) => value),
    unique: (input, args) => groups(input, args).map(([first = null]) => first),
    group: groups,
    min: (input, args) => ranked(input, args)[0]?.value ?? null,
    max: (input, args) => ranked(input, args).at(-1)?.value ?? null,
  }).flatMap(([name, work]) =>
    (name === 'group' ? ['group_by/1'] : [`${name}/0`, `${name}_by/1`]).map((key) => [
      key,
      (input: Found, args: readonly Run[]) => [made(work(input, args))],
    ]),
  ),
);

const mapped = (items: Iterable<Found>, run: Run): Json[] => [...items].flatMap((item) => valuesOf(run(item)));

/** Replaces every item by the first result of a filter, and removes items without a result. */
const mapValues = (value: Json, run: Run): Json => update(value, pathsOf(each, value), (item) => run(made(item)));

/** Applies a filter to all values inside a value, and then to the value itself. */
function walk(value: Json, run: Run): Iterable<Found> {
  const inner: Run = (item) => walk(item.value, run);
  return run(
    made(isArray(value) ? mapped(each(made(value)), inner) : isObject(value) ? mapValues(value, inner) : value),
  );
}

/** An object of rows by a filter's result for each; of equal results, the last row is kept. */
const indexed = (rows: Iterable<Found>, key: Run): Json =>
  Object.fromEntries([...rows].flatMap((row) => valuesOf(key(row)).map((each) => [plainText(each), row.value])));

const filters: Functions = {
  'map/1': (input, args) => [made(mapped(each(input), argument(args)))],
  'map_values/1': (input, args) => [made(mapValues(input.value, argument(args)))],
  'with_entries/1': (input, args) => [made(fromEntries(mapped(toEntries(input.value).map(made), argument(args))))],
  'walk/1': (input, args) => walk(input.value, argument(args)),
  'del/1': (input, args) => [made(deletePaths(input.value, pathsOf(argument(args), input.value), compare))],
  'pick/1': ({ value }, args) => [
    made(
      pathsOf(argument(args), value).reduce<Json>((picked, path) => setPath(picked, path, getPath(value, path)), null),
    ),
  ],
  'combinations/0': ({ value }) => combinations(value).map(made),
  *'tostream/0'({ value }) {
    for (const event of events(value)) yield made(event);
  },
  'INDEX/1': (input, args) => [made(indexed(each(input), argument(args)))],
  'INDEX/2': (input, args) => [made(indexed(argument(args)(input), argument(args, 1)))],
};

export const containers = { ...values, ...order, ...filters };
