/**
 * A check as plain JSON: the name of a predicate in `library.ts`, then its arguments. An argument that is a list is a nested
 * call, or a list of calls.
 */
export type CheckCall = readonly [name: string, ...args: unknown[]];

/** Whether an argument is a nested call. */
export const isCall = (value: unknown): value is CheckCall => Array.isArray(value) && typeof value[0] === 'string';

/** One call that holds when all of these do; undefined if there are none. */
export const allOf = (calls: readonly CheckCall[]): CheckCall | undefined =>
  calls.length > 0 ? calls.reduce((first, second) => ['both', first, second]) : undefined;

/** The names of the predicates that a call needs, each once. */
export function namesIn(call: CheckCall): string[] {
  const collect = (value: unknown): string[] => {
    if (!Array.isArray(value)) return [];
    return [...(isCall(value) ? [value[0]] : []), ...value.flatMap(collect)];
  };
  return [...new Set(collect(call))];
}
