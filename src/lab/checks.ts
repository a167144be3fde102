/*
 * Tells whether a value from outside is what it should be. Labs and lessons use these checks before their first prompt, so they
 * are small; schemas (schema.ts) add what is wrong, and where.
 */

export type Check = (value: unknown) => boolean;
export type Plain = Readonly<Record<string, unknown>>;

export const isText = (value: unknown): value is string => typeof value === 'string';
export const isTruth = (value: unknown): value is boolean => typeof value === 'boolean';
export const isPlain = (value: unknown): value is Plain =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

export const isNumber =
  (low: number, high: number): Check =>
  (value) =>
    typeof value === 'number' && value >= low && value <= high;
export const isWhole =
  (low: number, high: number): Check =>
  (value) =>
    Number.isInteger(value) && isNumber(low, high)(value);

/** Whether a value has these fields. It may have others. */
export const hasFields =
  (fields: Readonly<Record<string, Check>>): Check =>
  (value) =>
    isPlain(value) && Object.entries(fields).every(([name, check]) => check(value[name]));
