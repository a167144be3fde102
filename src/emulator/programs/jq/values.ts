import { checkSteps } from '../../sim/index.ts';

/* JSON values with jq's rules. */

export type Json = null | boolean | number | string | readonly Json[] | { readonly [key: string]: Json };
type JsonObject = Readonly<Record<string, Json>>;

/** An error that `try` can catch, with its value. */
export class JqError extends Error {
  readonly value: Json;

  constructor(value: Json) {
    super(typeof value === 'string' ? value : dump(value));
    this.value = value;
  }
}

const order = ['null', 'boolean', 'number', 'string', 'array', 'object'] as const;

export type Kind = (typeof order)[number];

export function typeOf(value: Json): Kind {
  if (value === null) return 'null';
  if (Array.isArray(value)) return 'array';
  return typeof value as 'boolean' | 'number' | 'string' | 'object';
}

export const isObject = (value: Json): value is JsonObject => typeOf(value) === 'object';
export const isArray = (value: Json): value is readonly Json[] => Array.isArray(value);
export const truthy = (value: Json): boolean => value !== null && value !== false;

export const sortedKeys = (value: JsonObject): string[] => Object.keys(value).sort((a, b) => (a < b ? -1 : 1));

/** A number as jq prints it: at most 17 digits, and the largest number for infinity. */
function numberText(value: number): string {
  if (Number.isNaN(value)) return 'null';
  if (!Number.isFinite(value)) return value > 0 ? '1.7976931348623157e+308' : '-1.7976931348623157e+308';
  return Math.abs(value) >= 1e17 && Number.isInteger(value)
    ? value.toExponential().replace(/e\+(\d)$/, 'e+0$1')
    : String(value);
}

/** JSON in one line, without blanks. */
export function dump(value: Json): string {
  if (typeof value === 'number') return numberText(value);
  if (isArray(value)) return `[${value.map(dump).join(',')}]`;
  if (!isObject(value)) return JSON.stringify(value).replaceAll('\x7f', '\\u007f');
  return `{${Object.entries(value)
    .map(([key, each]) => `${JSON.stringify(key)}:${dump(each)}`)
    .join(',')}}`;
}

/** A value in error messages: `array ([1,2])`, shortened if it is long. */
export function described(value: Json): string {
  const text = dump(value);
  return `${typeOf(value)} (${text.length > 14 ? `${text.slice(0, 11)}...` : text})`;
}

/** jq's order: null, false, true, numbers, strings, arrays, objects (by their keys, then their values). */
export function compare(a: Json, b: Json): number {
  const kind = order.indexOf(typeOf(a)) - order.indexOf(typeOf(b));
  if (kind !== 0) return kind;
  if (isArray(a) && isArray(b)) {
    for (let i = 0; i < Math.min(a.length, b.length); i++) {
      const each = compare(a[i] as Json, b[i] as Json);
      if (each !== 0) return each;
    }
    return a.length - b.length;
  }
  if (isObject(a) && isObject(b)) {
    const [left, right] = [sortedKeys(a), sortedKeys(b)];
    return (
      compare(left, right) ||
      compare(
        left.map((key) => a[key] as Json),
        left.map((key) => b[key] as Json),
      )
    );
  }
  if (a === b) return 0;
  return (a as number) < (b as number) ? -1 : 1;
}

const cannot = (a: Json, b: Json, what: string): JqError =>
  new JqError(`${described(a)} and ${described(b)} cannot be ${what}`);

function merged(a: JsonObject, b: JsonObject): JsonObject {
  const both: Record<string, Json> = { ...a };
  for (const [key, value] of Object.entries(b)) {
    const known = both[key];
    both[key] = known !== undefined && isObject(known) && isObject(value) ? merged(known, value) : value;
  }
  return both;
}

type Operation = (a: Json, b: Json) => Json;

/** Arithmetic and comparison for all types. */
export const operations: Readonly<Record<string, Operation>> = {
  '+': (a, b) => {
    if (a === null) return b;
    if (b === null) return a;
    if (typeof a === 'number' && typeof b === 'number') return a + b;
    if (typeof a === 'string' && typeof b === 'string') return a + b;
    if (isArray(a) && isArray(b)) return [...a, ...b];
    if (isObject(a) && isObject(b)) return { ...a, ...b };
    throw cannot(a, b, 'added');
  },
  '-': (a, b) => {
    if (typeof a === 'number' && typeof b === 'number') return a - b;
    if (!isArray(a) || !isArray(b)) throw cannot(a, b, 'subtracted');
    checkSteps((a.length * b.length) / 4);
    return a.filter((each) => !b.some((other) => compare(each, other) === 0));
  },
  '*': (a, b) => {
    if (typeof a === 'number' && typeof b === 'number') return a * b;
    if (typeof a === 'string' && typeof b === 'number') return b > 0 ? a.repeat(Math.max(1, Math.floor(b))) : null;
    if (isObject(a) && isObject(b)) return merged(a, b);
    throw cannot(a, b, 'multiplied');
  },
  '/': (a, b) => {
    if (typeof a === 'number' && typeof b === 'number') {
      if (b === 0) throw cannot(a, b, 'divided because the divisor is zero');
      return a / b;
    }
    if (typeof a === 'string' && typeof b === 'string') return a === '' ? [] : a.split(b);
    throw cannot(a, b, 'divided');
  },
  '%': (a, b) => {
    if (typeof a !== 'number' || typeof b !== 'number') throw cannot(a, b, 'divided');
    if (Math.trunc(b) === 0) throw cannot(a, b, 'divided because the divisor is zero');
    return Math.trunc(a) % Math.abs(Math.trunc(b)) || 0;
  },
  '==': (a, b) => compare(a, b) === 0,
  '!=': (a, b) => compare(a, b) !== 0,
  '<': (a, b) => compare(a, b) < 0,
  '<=': (a, b) => compare(a, b) <= 0,
  '>': (a, b) => compare(a, b) > 0,
  '>=': (a, b) => compare(a, b) >= 0,
};
