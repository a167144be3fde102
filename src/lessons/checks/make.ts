import type { Predicate } from '../predicates/predicate.ts';
import { isCall, type CheckCall } from './call.ts';

/**
 * Creates the predicate of a call. This file imports no predicates, so a page loads only those that its lesson uses.
 * @param library predicates by name: all of `library.ts`, or the ones that `namesIn` lists
 * @throws if the library lacks one of them
 */
export function makeCheck([name, ...args]: CheckCall, library: Readonly<Record<string, unknown>>): Predicate {
  if (!Object.hasOwn(library, name)) throw new Error(`The library of checks has no predicate "${name}"`);
  const entry = library[name] as Predicate | ((...args: unknown[]) => Predicate);
  const resolve = (arg: unknown): unknown => {
    if (isCall(arg)) return makeCheck(arg, library);
    return Array.isArray(arg) ? arg.map(resolve) : arg;
  };
  return typeof entry === 'function' ? entry(...args.map(resolve)) : entry;
}
