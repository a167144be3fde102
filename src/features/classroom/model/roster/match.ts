import { nameKey, unnumbered, type RosterPerson } from '../people.ts';
import type { Identity } from '../protocol.ts';

/** The details that identify a person, starting with the most reliable. */
const identifiers = ['studentId', 'canvasId', 'email', 'login'] as const;

type Rule = (listed: RosterPerson, known: RosterPerson) => boolean;

/** A spreadsheet drops an ID's leading zeros, or groups its digits, when it saves the file again. */
const loosely = (detail: string): string => detail.toLowerCase().replaceAll(/^0+|[, ]/g, '');

/** Whether the most reliable detail that both have says that they're different people. */
function areDifferent(a: Identity, b: Identity): boolean {
  const field = identifiers.find((each) => a[each] && b[each]);
  return field !== undefined && loosely(a[field]!) !== loosely(b[field]!);
}

/** For each person on a roster, finds the same person among those who are known. Nobody is matched twice. */
export function matchPeople<T extends RosterPerson>(
  roster: readonly RosterPerson[],
  known: readonly T[],
): (T | undefined)[] {
  const keys = new Map([...roster, ...known].map((person) => [person, nameKey(person.name)]));
  const plainKeys = new Map<RosterPerson, string>(known.map((person) => [person, nameKey(unnumbered(person.name))]));
  const rules: Rule[] = [
    ...identifiers.map(
      (field): Rule =>
        ({ identity: a }, { identity: b }) =>
          a[field] !== undefined && a[field].toLowerCase() === b[field]?.toLowerCase(),
    ),
    (a, b) => keys.get(a) === keys.get(b),
    // The second person with a name has a number after it.
    (a, b) => keys.get(a) === plainKeys.get(b),
  ];
  const matches = roster.map((): T | undefined => undefined);
  const free = [...known];
  for (const rule of rules)
    for (const [i, person] of roster.entries()) {
      if (matches[i]) continue;
      const at = free.findIndex((other) => rule(person, other) && !areDifferent(person.identity, other.identity));
      if (at >= 0) [matches[i]] = free.splice(at, 1);
    }
  return matches;
}
