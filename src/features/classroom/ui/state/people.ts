import { StorageError } from '../../../../client/storage/backend.ts';
import { cleanName } from '../../../../text/clean-name.ts';
import { acrossProfiles, pageProfile, switchProfile } from '../../../../ui/storage/course-storage.ts';
import { storedMembership, storeMembership, type Membership } from './membership.ts';
import { localStore } from '../../../../ui/storage/safe-store.ts';

/* The people who have used this browser in a class. Each has a profile, which keeps their work apart. */

export interface Person {
  /** Empty for those whose work is the browser owner's: teachers, and learners who joined before there were profiles. */
  readonly profile: string;
  readonly name: string;
  /** Absent for somebody who works from a teacher's link, without a class server. */
  readonly member?: Membership;
}

const peopleKey = (): string => acrossProfiles('swarmbox:people');

const isSame = (a: Person, b: Person): boolean =>
  a.profile === b.profile && (a.profile !== '' || (a.member?.code === b.member?.code && a.member?.id === b.member?.id));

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
  // A browser from before 1.0.0 may have no list, only the current membership and the last one that was left.
  const left = storedMembership(acrossProfiles('swarmbox:class-left'));
  const all = [...personOf(storedMembership()), ...list, ...personOf(left)];
  return all.filter((person, i) => all.findIndex((other) => isSame(other, person)) === i);
}

/** The person whose work the page shows; undefined for the browser's owner. */
export const pagePerson = (): Person | undefined =>
  people().find(({ profile }) => profile !== '' && profile === pageProfile());

const comparable = (name: string): string => cleanName(name).normalize('NFKC').toLowerCase();

/** Finds somebody who works without a class server. In a live class, a name never leads to anybody's work. */
export const personNamed = (name: string): Person | undefined =>
  people().find((person) => !person.member && comparable(person.name) === comparable(name));

/**
 * Takes somebody off the list, along with their token.
 * @throws StorageError
 */
export function forget(person: Person): void {
  const member = storedMembership();
  const hasLeft = member?.token !== person.member?.token || switchTo(undefined);
  if (
    !hasLeft ||
    !localStore.writeJson(
      peopleKey(),
      listed().filter((other) => !isSame(other, person)),
    )
  )
    throw new StorageError('blocked');
}

/** All that the browser keeps about a guest: enough to delete their work, or to give it back if some is unsent. */
export interface GuestProfile {
  readonly profile: string;
  readonly code: string;
  readonly id: string;
}

const guestsKey = (): string => acrossProfiles('swarmbox:guests');

export function guestProfiles(): readonly GuestProfile[] {
  const all = localStore.readJson(guestsKey());
  return Array.isArray(all) ? (all as GuestProfile[]) : [];
}

/** Notes whose profile this is, or that it's no longer a guest's. */
export function setGuestProfile(profile: string, guest: Omit<GuestProfile, 'profile'> | undefined): boolean {
  const all = guestProfiles().filter((other) => other.profile !== profile);
  if (guest) all.push({ profile, code: guest.code, id: guest.id });
  return localStore.writeJson(guestsKey(), all.length > 0 ? all : undefined);
}

/** The ID for a new profile. `crypto.randomUUID` is missing over plain http. */
export const newProfile = (): string =>
  Array.from(crypto.getRandomValues(new Uint32Array(2)), (part) => part.toString(36)).join('');

/**
 * Hands the browser to a person, or back to its owner. Whoever had it leaves their class, and keeps their work
 * unless they were a guest.
 * @returns false if storage is blocked or full
 */
export function switchTo(person: Person | undefined): boolean {
  const others = people().filter((other) => !person || !isSame(other, person));
  const member = person?.member && { ...person.member, profile: person.profile };
  return (
    (!person || setGuestProfile(person.profile, member?.isGuest ? member : undefined)) &&
    localStore.writeJson(
      peopleKey(),
      (person ? [person, ...others] : others).filter((each) => !each.member?.isGuest),
    ) &&
    storeMembership(member) &&
    switchProfile(person?.profile ?? '')
  );
}
