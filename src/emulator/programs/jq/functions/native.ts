import { made, type Found, type Native, type Run } from '../evaluate.ts';
import { described, isArray, JqError, truthy, type Json } from '../values.ts';

/* Helpers for jq's built-in functions in TypeScript. */

/** Functions by name and number of arguments: `map/1`. */
export type Functions = Readonly<Record<string, Native>>;

/** A function whose input and arguments are values. */
type ValueFunction = (value: Json, ...args: readonly Json[]) => Json;

/** Calls `use` for every combination of the arguments' values; the first argument varies slowest. */
export function* choices(
  args: readonly Run[],
  input: Found,
  use: (values: readonly Json[]) => Iterable<Found>,
): Iterable<Found> {
  // `gsub` passes one argument for each match, so recursion would overflow the stack.
  const open: Iterator<Found>[] = [];
  const values: Json[] = [];
  do {
    const next = args[open.length];
    if (next) open.push(next(input)[Symbol.iterator]());
    else yield* use([...values]);
    // Takes the next value of the last argument that has one left.
    while (open.length > 0) {
      const found = open.at(-1)!.next();
      if (!found.done) {
        values[open.length - 1] = found.value.value;
        break;
      }
      open.pop();
    }
  } while (open.length > 0);
}

/** Converts functions of values to the form that the evaluator calls. */
export const onValues = (functions: Readonly<Record<string, ValueFunction>>): Functions =>
  Object.fromEntries(
    Object.entries(functions).map(([name, work]): [string, Native] => [
      name,
      (input, args) => choices(args, input, (values) => [made(work(input.value, ...values))]),
    ]),
  );

/** An argument of a function. The evaluator always passes the right number of them. */
export const argument = (args: readonly Run[], at = 0): Run => {
  const run = args[at];
  if (!run) throw new Error(`no argument ${String(at)}`);
  return run;
};

/** Returns the input once for each true result of the test. */
export function* passing(input: Found, test: Run): Iterable<Found> {
  for (const { value } of test(input)) if (truthy(value)) yield input;
}

/** The value as an array. Throws JqError with `complaint` for other types. */
export const asArray = (value: Json, complaint: string): readonly Json[] => {
  if (!isArray(value)) throw new JqError(complaint);
  return value;
};

/** The value as text. Throws JqError with `complaint` for other types. */
export const asText = (value: Json, complaint: string): string => {
  if (typeof value !== 'string') throw new JqError(complaint);
  return value;
};

export const asNumber = (value: Json): number => {
  if (typeof value !== 'number') throw new JqError(`${described(value)} number required`);
  return value;
};
