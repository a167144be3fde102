import { decodeUtf8, encodeUtf8 } from '../sim/utf8.ts';
import { isNothing, kindOf, plain } from './comparison.ts';
import { Struct, target, Typed, typeOf, withType } from './values.ts';

/** The content of a text, list or map; undefined for values that have no elements. */
function content(value: unknown): string | readonly unknown[] | Readonly<Record<string, unknown>> | undefined {
  if (typeof value === 'string') return value;
  if (value instanceof Typed) return value.type === 'json.Number' ? value.text : undefined;
  if (typeof value !== 'object' || value === null || value instanceof Struct) return undefined;
  return value as readonly unknown[] | Readonly<Record<string, unknown>>;
}

/** `len`; for a text, the number of its bytes. */
export function length(value: unknown): number {
  if (value === null || value === undefined) throw new Error('reflect: call of reflect.Value.Type on zero Value');
  if (isNothing(value)) throw new Error('len of nil pointer');
  const whole = content(target(value));
  if (whole === undefined) throw new Error(`len of type ${typeOf(target(value))}`);
  if (typeof whole === 'string') return encodeUtf8(whole).length;
  return Array.isArray(whole) ? whole.length : Object.keys(whole).length;
}

/** An index into a list or text; `most` is the highest that Go lets pass. */
function position(index: unknown, most: number): number {
  if (index === undefined || index === null) throw new Error('cannot index slice/array with nil');
  if (kindOf(index) !== 'integer') throw new Error(`cannot index slice/array with type ${typeOf(index)}`);
  const at = Number(plain(index));
  if (at < 0 || at > most) throw new Error(`index out of range: ${at}`);
  return at;
}

/** `index` with one index or key. */
export function at(value: unknown, key: unknown): unknown {
  if (value === null || value === undefined) throw new Error('index of untyped nil');
  if (isNothing(value)) throw new Error('index of nil pointer');
  const whole = content(target(value));
  if (whole === undefined) throw new Error(`can't index item of type ${typeOf(target(value))}`);
  if (typeof whole === 'string' || Array.isArray(whole)) {
    const items = typeof whole === 'string' ? encodeUtf8(whole) : (whole as readonly unknown[]);
    const index = position(key, items.length);
    // Go accepts an index equal to the length at first, and fails later with another error.
    if (index === items.length)
      throw new Error(`reflect: ${typeof whole === 'string' ? 'string' : 'slice'} index out of range`);
    return typeof whole === 'string' ? new Typed('uint8', items[index], String(items[index])) : items[index];
  }
  const [, wanted = 'string'] = /^map\[(.*?)\]/.exec(typeOf(whole)) ?? [];
  if (key === undefined || key === null) throw new Error(`value is nil; should be of type ${wanted}`);
  if (typeOf(key) !== wanted) throw new Error(`value has type ${typeOf(key)}; should be ${wanted}`);
  if (Object.hasOwn(whole, key as string)) return (whole as Readonly<Record<string, unknown>>)[key as string];
  return typeOf(whole).endsWith('interface {}') ? undefined : '';
}

/** `slice` */
export function slice(value: unknown, ...bounds: unknown[]): unknown {
  if (value === null || value === undefined) throw new Error('slice of untyped nil');
  if (bounds.length > 3) throw new Error(`too many slice indexes: ${bounds.length}`);
  const whole = content(value);
  if (typeof whole !== 'string' && !Array.isArray(whole)) throw new Error(`can't slice item of type ${typeOf(value)}`);
  if (typeof whole === 'string' && bounds.length === 3) throw new Error('cannot 3-index slice a string');
  const items = typeof whole === 'string' ? encodeUtf8(whole) : whole;
  const [from = 0, to = items.length, most = to] = bounds.map((bound) => position(bound, items.length));
  if (from > to) throw new Error(`invalid slice index: ${from} > ${to}`);
  if (to > most) throw new Error(`invalid slice index: ${to} > ${most}`);
  return typeof whole === 'string'
    ? decodeUtf8((items as Uint8Array).slice(from, to))
    : withType(whole.slice(from, to) as unknown[], typeOf(whole));
}
