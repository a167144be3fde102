/* Type guards for untrusted values. For anything larger, use a schema (`validation/read.ts`). */

type Guard = (value: unknown) => boolean;
export type Plain = Readonly<Record<string, unknown>>;

export const isText = (value: unknown): value is string => typeof value === 'string';
export const isPlain = (value: unknown): value is Plain =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

export const isNumber =
  (low: number, high: number): Guard =>
  (value) =>
    typeof value === 'number' && value >= low && value <= high;
export const isWhole =
  (low: number, high: number): Guard =>
  (value) =>
    Number.isInteger(value) && isNumber(low, high)(value);

/** Whether a value has these fields. It may have others. */
export const hasFields =
  (fields: Readonly<Record<string, Guard>>): Guard =>
  (value) =>
    isPlain(value) && Object.entries(fields).every(([name, guard]) => guard(value[name]));
