import { bare, Pointer, Struct, textOf, Typed, typeOf } from './values.ts';

/** The kinds of values that can be compared, each with a pattern for its Go types. */
const kinds: readonly (readonly [string, RegExp])[] = [
  ['integer', /^(?:u?int\d*|time\.Duration)$/],
  ['float', /^float/],
  ['text', /^(?:string|json\.Number)$/],
  ['truth', /^bool$/],
  ['complex', /^complex/],
];

/** The kind of a simple value; undefined for all others. */
export const kindOf = (value: unknown): string | undefined => kinds.find(([, type]) => type.test(typeOf(value)))?.[0];

/** A value in a form that JavaScript can compare. */
export const plain = (value: unknown): string | number | bigint | boolean =>
  value instanceof Typed && value.type === 'json.Number'
    ? value.text
    : ((value instanceof Typed ? value.json : value) as string | number | bigint | boolean);

/** Whether `a` comes before `b` (below 0) or after it (above 0). */
export function compare(a: unknown, b: unknown): number {
  const [kind, other] = [kindOf(a), kindOf(b)];
  if (!kind || !other) throw new Error('invalid type for comparison');
  if (kind !== other) throw new Error('incompatible types for comparison');
  if (kind === 'truth' || kind === 'complex') throw new Error('invalid type for comparison');
  const [x, y] = [plain(a), plain(b)];
  return x < y ? -1 : x > y ? 1 : 0;
}

/** Whether a value is nil or a nil pointer. */
export const isNothing = (value: unknown): boolean =>
  value === undefined || value === null || (value instanceof Pointer && value.to === undefined);

/** Whether Go can compare values of this type. It cannot if the type contains a list or a map. */
function isComparable(value: unknown): boolean {
  if (value instanceof Struct) return [...value.fields.values()].every(isComparable);
  return typeof value !== 'object' || value === null || value instanceof Typed || value instanceof Pointer;
}

/** Whether Go's `==` holds. */
export function equal(a: unknown, b: unknown): boolean {
  if (isNothing(a) || isNothing(b)) return isNothing(a) && isNothing(b);
  const [kind, other] = [kindOf(a), kindOf(b)];
  if (kind !== other) throw new Error('incompatible types for comparison');
  if (kind) return plain(a) === plain(b);
  for (const each of [a, b])
    if (!isComparable(each)) throw new Error(`non-comparable type ${textOf(each)}: ${typeOf(each)}`);
  return typeOf(a) === typeOf(b) && JSON.stringify(bare(a)) === JSON.stringify(bare(b));
}
