import { parseDocument } from 'yaml';
import { composeSchema, type Schema } from '../../lab/rules/compose-files.ts';

/* Finds the keys of the stack file format in a file, or in a part of one. */

export interface StackKey {
  /** From the top of a file, with `*` for a name that the author chose, as in `services.*.deploy.replicas`. */
  readonly path: string;
  readonly value: unknown;
}

type Place = readonly [path: readonly string[], schema: Schema];

const isMapping = (value: unknown): value is Record<string, unknown> =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

/** The keys that a place allows, without the versions that the schema appends to them. */
const propertiesOf = ({ properties = {} }: Schema): Map<string, Schema> =>
  new Map(Object.entries(properties).map(([key, schema]) => [key.split('@')[0]!, schema]));

/** Whether a value isn't a list where the schema wants a mapping, or the other way round. */
const hasShape = (value: unknown, { type, oneOf }: Schema): boolean =>
  oneOf?.some((each) => hasShape(value, each)) ??
  (Array.isArray(value) ? type?.includes('array') : isMapping(value) ? type?.includes('object') : true) ??
  true;

function keysAt(value: unknown, [path, schema]: Place): StackKey[] {
  if (schema.oneOf) return schema.oneOf.flatMap((each) => keysAt(value, [path, each]));
  if (Array.isArray(value)) return schema.items ? value.flatMap((item) => keysAt(item, [path, schema.items!])) : [];
  if (!isMapping(value)) return [];
  const properties = propertiesOf(schema);
  return Object.entries(value).flatMap(([key, inner]) => {
    const known = properties.get(key);
    if (known && hasShape(inner, known))
      return [{ path: [...path, key].join('.'), value: inner }, ...keysAt(inner, [[...path, key], known])];
    const [, named] = schema.patterns?.find(([pattern]) => pattern.test(key)) ?? [];
    return named ? keysAt(inner, [[...path, '*'], named]) : [];
  });
}

/** Every place at which a listing can begin, the outer ones first. */
function placesFrom(places: readonly Place[]): Place[] {
  const inner = places.flatMap(([path, schema]) =>
    [...propertiesOf(schema), ...(schema.patterns ?? []).map(([, each]) => ['*', each] as const)].map(
      ([key, each]): Place => [[...path, key], each],
    ),
  );
  return places.length > 0 ? [...places, ...placesFrom(inner)] : [];
}

/** Listings leave things out, so this reads what it can. */
function valueOf(text: string): unknown {
  try {
    return parseDocument(text, { merge: true, uniqueKeys: false, logLevel: 'silent' }).toJS();
  } catch {
    // It refers to an anchor that isn't shown.
    return undefined;
  }
}

/** The keys of a whole stack file. Any other text has none. */
export function keysInFile(text: string): StackKey[] {
  const value = valueOf(text);
  return isMapping(value) && 'services' in value ? keysAt(value, [[], composeSchema]) : [];
}

/** The keys of a listing and their parents, if it's read as the part of a stack file that explains most of them. */
export function keysInListing(text: string): StackKey[] {
  const value = valueOf(text);
  const readings = placesFrom([[[], composeSchema]]).map((place) => ({ path: place[0], keys: keysAt(value, place) }));
  const { path, keys } = readings.reduce((best, each) => (each.keys.length > best.keys.length ? each : best));
  const parents = path.flatMap((key, i) => (key === '*' ? [] : { path: path.slice(0, i + 1).join('.'), value: {} }));
  return [...parents, ...keys];
}
