import { Unsupported } from './syntax.ts';

/* Integers have no limit in Python. Those that a number can't hold exactly are bigints. */

/** The most bits of a power. Python refuses to print much smaller ones. */
const MOST_BITS = 100_000;

const floored = (a: bigint, b: bigint): bigint => a / b - (a % b !== 0n && a < 0 !== b < 0 ? 1n : 0n);

function power(base: bigint, exponent: bigint): bigint {
  if ((base.toString(2).length - 1) * Number(exponent) > MOST_BITS) throw new Unsupported('an integer of this size');
  return base ** exponent;
}

const operations: Readonly<Record<string, (a: bigint, b: bigint) => bigint>> = {
  '+': (a, b) => a + b,
  '-': (a, b) => a - b,
  '*': (a, b) => a * b,
  '//': floored,
  '%': (a, b) => a - b * floored(a, b),
  '**': power,
  '&': (a, b) => a & b,
  '|': (a, b) => a | b,
  '^': (a, b) => a ^ b,
  '<<': (a, b) => a * power(2n, b),
  '>>': (a, b) => a >> b,
};

export const integerOf = (value: bigint): number | bigint =>
  Number.isSafeInteger(Number(value)) ? Number(value) : value;

export const isInteger = (value: unknown): value is number | bigint =>
  typeof value === 'bigint' || Number.isInteger(value);

/** Applies an operator. Undefined unless both operands and the result are integers. */
export function exactly(op: string, a: unknown, b: unknown): number | bigint | undefined {
  if (!isInteger(a) || !isInteger(b) || (b < 0 && /^(\*\*|<<|>>)$/.test(op))) return undefined;
  const result = operations[op]?.(BigInt(a), BigInt(b));
  if (result !== undefined && op === '*' && BigInt.asIntN(2 * MOST_BITS, result) !== result)
    throw new Unsupported('an integer of this size');
  return result === undefined ? undefined : integerOf(result);
}
