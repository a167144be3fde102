import * as library from '../../checks/library.ts';
import { makeCheck } from '../../checks/make.ts';
import { signatures } from '../../checks/positional.ts';
import { readNamedCheck } from '../../checks/read.ts';
import type { Predicate } from '../../predicates/predicate.ts';
import type { Reader } from './reader.ts';

export { kinds } from '../../checks/positional.ts';

/** Each positional check with its predicate and the types of its arguments, in order. */
export const checks: Readonly<Record<string, readonly [predicate: unknown, values: string]>> = Object.fromEntries(
  Object.entries(signatures).map(([name, values]) => [name, [library[name as keyof typeof library], values]]),
);

/** Reads a check of an exercise, named or positional. Returns a predicate for each of its conditions, or none after a mistake. */
export function readChecks(reader: Reader, place: string, value: unknown, hosts: readonly string[]): Predicate[] {
  if (typeof value !== 'object') {
    // The reader's own message has a Korean translation.
    reader.object(place, value, []);
    return [];
  }
  const report = (path: readonly (string | number)[], message: string): void =>
    reader.mistake(place + path.map((step) => (typeof step === 'number' ? `[${step}]` : `.${step}`)).join(''), message);
  return readNamedCheck(value, { hosts, report }).map((call) => makeCheck(call, library));
}

/** Reads a check as one predicate that holds when all of its conditions do; undefined if it has a mistake. */
export function readCheck(
  reader: Reader,
  place: string,
  value: unknown,
  hosts: readonly string[],
): Predicate | undefined {
  const conditions = readChecks(reader, place, value, hosts);
  return conditions.length > 0 ? conditions.reduce((first, second) => library.both(first, second)) : undefined;
}
