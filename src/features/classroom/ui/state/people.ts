import { cleanName } from '../../../../text/clean-name.ts';
import { acrossProfiles, pageProfile, switchProfile } from '../../../../ui/storage/course-storage.ts';
import { localStore, tabStore } from '../../../../ui/storage/safe-store.ts';
import { endVisit, storeVisit } from '../../../../ui/storage/visit.ts';
import { shortened } from '../../model/people.ts';
import { membershipKey, rememberedMembership, storedMembership, type Membership } from './membership.ts';
import { ownClass } from './own-classes.ts';
import { forgetServerPassword } from './server-password.ts';
import { classVisit } from './sign-in.ts';

/* The people who use this browser in a class. Each has a profile, which keeps their work apart. */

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

function storedList<T>(key: string): readonly T[] {
  const all = localStore.readJson(key);
  return Array.isArray(all) ? (all as T[]) : [];
}

const leftKey = (): string => acrossProfiles('swarmbox:class-left');

const isVisitor = ({ member }: Person): boolean => member?.isRemembered === false;

/** This tab's visitor, everyone whom the browser remembers, and the names that have work here. The latest come first. */
export function people(): Person[] {
  const personOf = (member: Membership | undefined): Person[] =>
    member ? [{ profile: member.profile ?? '', name: member.name, member }] : [];
  const { profile = '', name, member } = classVisit() ?? {};
  const all = [
    ...(member || name === undefined ? personOf(member) : [{ profile, name }]),
    ...personOf(rememberedMembership()),
    ...storedList<Person>(peopleKey()),
    // A browser from before 1.0.0 may have no list, only the current membership and the last one that was left.
    ...personOf(rememberedMembership(leftKey())),
  ];
  return all.filter((person, i) => all.findIndex((other) => isSame(other, person)) === i);
}

/** The person whose work the page shows; undefined for the browser's owner. */
export const pagePerson = (): Person | undefined =>
  people().find(({ profile }) => profile !== '' && profile === pageProfile());

const comparable = (name: string): string => cleanName(name).normalize('NFKC').toLowerCase();

/** Finds somebody who works without a class server. In a live class, a name never leads to anybody's work. */
export function personNamed(name: string): Person | undefined {
  const find = (form: string): Person | undefined =>
    storedList<Person>(peopleKey()).find((person) => !person.member && comparable(person.name) === comparable(form));
  return find(name) ?? find(shortened(name));
}

/** All that the browser keeps about a learner who has signed out: enough to give their work back when they return. */
interface ProfileOwner {
  readonly profile: string;
  readonly code: string;
  readonly id: string;
}

const ownersKey = (): string => acrossProfiles('swarmbox:guests');

export const profileOwners = (): readonly ProfileOwner[] => storedList(ownersKey());

function noteOwner({ profile, member }: Person): boolean {
  if (!member || profile === '') return true;
  const others = profileOwners().filter((other) => other.profile !== profile);
  return localStore.writeJson(ownersKey(), [{ profile, code: member.code, id: member.id }, ...others]);
}

/** Stores everyone but a visitor, with one person put first or taken off. */
function storeList(changed: Person | undefined, isKept: boolean): boolean {
  const others = people().filter((other) => !isVisitor(other) && !(changed && isSame(other, changed)));
  // A visitor whose class is gone has only their name left, which mustn't open their work.
  const named = others.filter(
    ({ profile, member }) => member || !profileOwners().some((each) => each.profile === profile),
  );
  return (
    localStore.writeJson(peopleKey(), isKept ? [changed, ...named] : named) &&
    localStore.writeText(leftKey(), undefined)
  );
}

/** The ID for a new profile. `crypto.randomUUID` is missing over plain http. */
export const newProfile = (): string =>
  Array.from(crypto.getRandomValues(new Uint32Array(2)), (part) => part.toString(36)).join('');

/**
 * Hands the browser to a person, or back to its owner. That signs out whoever was visiting. No work is deleted.
 * @returns false if storage is blocked or full
 */
export function switchTo(person: Person | undefined): boolean {
  const member = person?.member && { ...person.member, profile: person.profile };
  const isForVisit = person !== undefined && (!member || isVisitor(person));
  const stays = isForVisit ? undefined : member;
  // A teacher keeps their boards when they open a lab of their own.
  const visit = classVisit();
  const isTeacher = member?.profile === '' && visit?.boards !== undefined && ownClass(member.code) !== undefined;
  if (person?.profile) forgetServerPassword();
  return (
    (!person || noteOwner(person)) &&
    storeList(person, person !== undefined && !isVisitor(person)) &&
    localStore.writeJson(membershipKey(), stays) &&
    switchProfile(stays?.profile ?? '') &&
    (person && (isForVisit || isTeacher)
      ? storeVisit({ id: person.profile || member!.id, ...(isTeacher && visit), ...person, member })
      : endVisit())
  );
}

/** Makes the browser forget somebody's token. Their work stays, hidden until they return. */
export function signOut(person: Person): boolean {
  const isCurrent = storedMembership()?.token === person.member?.token;
  const visit = classVisit();
  if (isCurrent && visit?.boards && isVisitor(person))
    return storeVisit({ ...visit, name: undefined, member: undefined });
  return noteOwner(person) && (!isCurrent || switchTo(undefined)) && storeList(person, false);
}

/** Takes somebody's answer to whether the computer is theirs. Whoever is asked for the first time gets their link. */
export const remember = ({ member, ...person }: Person, isRemembered: boolean): boolean =>
  switchTo({
    ...person,
    member: { ...member!, isRemembered, ...(member!.isRemembered === undefined && { isNew: !isRemembered }) },
  });

/**
 * Makes a visit of the way in which a learner who wasn't to be remembered was stored before 2.0.0.
 * @returns whether the page has to be loaded again
 */
export function migrateGuest(): boolean {
  const guest = localStore.readJson<Membership>(membershipKey());
  if (guest?.token !== '') return false;
  const key = acrossProfiles('swarmbox:guest-token');
  const { profile, token } = tabStore.readJson<Required<Pick<Membership, 'profile' | 'token'>>>(key) ?? {};
  tabStore.writeText(key, undefined);
  const isHere = profile && token && profile === guest.profile;
  return switchTo(isHere ? { profile, name: guest.name, member: { ...guest, token, isRemembered: false } } : undefined);
}
