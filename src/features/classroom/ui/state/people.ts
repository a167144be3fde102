import { cleanName } from '../../../../text/clean-name.ts';
import { acrossProfiles, pageProfile, switchProfile } from '../../../../ui/storage/course-storage.ts';
import { membershipKey, storedMembership, type Membership } from './membership.ts';
import { localStore } from '../../../../ui/storage/safe-store.ts';

/* The people who have used this browser in a class. Each has a profile, which keeps their work apart. */

export interface Person {
  /** Empty for those whose work is the browser owner's: teachers, and learners who joined before there were profiles. */
  readonly profile: string;
  readonly name: string;
  /** The name that they asked for. The server adds a number to a name that's taken. */
  readonly typedName?: string;
  /** Absent for somebody who works from a teacher's link, without a class server. */
  readonly member?: Membership;
}

const peopleKey = (): string => acrossProfiles('swarmbox:people');

const isSame = (a: Person, b: Person): boolean =>
  a.profile === b.profile && (a.profile !== '' || a.member?.token === b.member?.token);

function listed(): readonly Person[] {
  const all = localStore.readJson(peopleKey());
  return Array.isArray(all) ? (all as Person[]) : [];
}

/** Everyone, starting with the latest. */
export function people(): Person[] {
  const list = listed();
  const personOf = (member: Membership | undefined): Person[] => {
    if (!member) return [];
    const person = { profile: member.profile ?? '', name: member.name, member };
    return [{ ...list.find((other) => isSame(other, person)), ...person }];
  };
  // Earlier releases had no list, only the current membership and the last one that was left.
  const left = storedMembership(acrossProfiles('swarmbox:class-left'));
  const all = [...personOf(storedMembership()), ...list, ...personOf(left)];
  return all.filter((person, i) => all.findIndex((other) => isSame(other, person)) === i);
}

/** The person whose work the page shows; undefined for the browser's owner. */
export const pagePerson = (): Person | undefined =>
  people().find(({ profile }) => profile !== '' && profile === pageProfile());

const comparable = (name: string): string => cleanName(name).normalize('NFKC').toLowerCase();

/**
 * Finds somebody by name. A blank name is nobody's, since the next person at a shared computer may leave it blank too.
 * @param code their class; undefined for people who work without a class server
 */
export function personNamed(name: string, code?: string): Person | undefined {
  const wanted = comparable(name);
  if (wanted === '') return undefined;
  return people().find(
    (person) =>
      person.member?.code === code && [person.name, person.typedName ?? ''].some((own) => comparable(own) === wanted),
  );
}

/** The ID for a new profile. `crypto.randomUUID` is missing over plain http. */
export const newProfile = (): string =>
  Array.from(crypto.getRandomValues(new Uint32Array(2)), (part) => part.toString(36)).join('');

/**
 * Hands the browser to a person, or back to its owner. Whoever had it leaves their class, and keeps their work.
 * @returns false if storage is blocked or full
 */
export function switchTo(person: Person | undefined): boolean {
  const others = people().filter((other) => !person || !isSame(other, person));
  const member = person?.member && { ...person.member, profile: person.profile };
  return (
    localStore.writeJson(peopleKey(), person ? [person, ...others] : others) &&
    localStore.writeJson(membershipKey(), member) &&
    switchProfile(person?.profile ?? '')
  );
}
