import { isCall, type CheckCall } from './call.ts';
import type { Predicate } from './predicate.ts';

/** The exports of `definitions/index.ts`. */
export type CheckLibrary = Readonly<Record<string, unknown>>;

/** The name under which a library has a kind of check. The kind of a combination, such as `seen`, is that name. */
function exportOf(kind: string, library: CheckLibrary): string | undefined {
  return Object.keys(library).find((name) => ((library[name] as { kind?: string }).kind ?? name) === kind);
}

/**
 * Creates the predicate of a call.
 * @throws Error if the library lacks one of them
 */
export function makeCheck({ kind, args }: CheckCall, library: CheckLibrary): Predicate {
  const name = exportOf(kind, library);
  if (name === undefined) throw new Error(`The library has no check of the kind "${kind}"`);
  const create = library[name] as (...args: unknown[]) => Predicate;
  return create(...args.map((arg) => (isCall(arg) ? makeCheck(arg, library) : arg)));
}
