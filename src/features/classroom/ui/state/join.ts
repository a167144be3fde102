import { lastLessonKey } from '../../../../client/storage/progress-store.ts';
import { profilePrefix } from '../../../../ui/storage/course-storage.ts';
import { localStore } from '../../../../ui/storage/safe-store.ts';
import type { JoinAnswer } from '../../model/protocol.ts';
import { RefusedByServer, type ClassConnection } from '../../model/server-connection.ts';
import { shiftPath } from '../../../on-call/model/shift/id.ts';
import { membership, type Membership } from './membership.ts';
import { forgetLmsKeys } from './own-classes.ts';
import { newProfile, people, profileOwners, signOut, type Person } from './people.ts';
import { hasUnsentWork } from './unsent-work.ts';

type Post = ClassConnection['post'];

/** Who has joined, and the path of the page that they go to. */
export interface Arrival {
  readonly person: Person;
  readonly path: string;
}

function arrivalOf(joined: JoinAnswer, person: Omit<Person, 'name'>, isNew = false): Arrival {
  const { code, id, token, name, last, actions, settings, isInLms } = joined;
  const hand = person.member?.hand ?? false;
  const isRemembered = person.member ? person.member.isRemembered : false;
  // The class may have gone on since it began.
  const next = actions.findLast(({ deed: action }) => action.type === 'lesson');
  const taught = next?.deed.type === 'lesson' ? next.deed.lesson : settings.lesson;
  // Unless the teacher is leading the class somewhere, a learner goes on where they stopped.
  const own = next && !next.isPast ? undefined : localStore.readText(profilePrefix(person.profile) + lastLessonKey);
  const folder = own ?? taught;
  const exam = actions.findLast(({ deed: action }) => action.type === 'shift')?.deed;
  return {
    person: {
      ...person,
      name,
      member: { code, id, token, name, heard: last, hand, isNew, isInLms, isRemembered },
    },
    path: exam?.type === 'shift' && exam.shift ? shiftPath(exam.shift) : `${folder ?? 'lab'}/`,
  };
}

/**
 * Joins as somebody new to this browser, who starts with no work and gets their link first. Rejects if the server
 * refuses or can't be reached.
 */
export async function joinAsNew(post: Post, code: string, name: string, language: string): Promise<Arrival> {
  const joined = await post<JoinAnswer>('join', { code, name, language });
  return { ...arrivalOf(joined, { profile: newProfile() }, true), path: 'join/' };
}

/** Takes somebody back to their class. If that has ended or can't be reached, they still get back to their work. */
export async function joinAgain(post: Post, person: Person, language: string): Promise<Arrival> {
  const { member, name } = person;
  if (!member) return { person, path: '' };
  const answer = await checkMembership(post, member);
  if (typeof answer === 'object') return arrivalOf(answer, person);
  // Joining would make a second learner of them. Their home says what to do instead, unless they've just read it there.
  if (answer === 'replaced') return { person, path: membership()?.token === member.token ? '' : 'join/' };
  // Somebody who was removed may join like anyone else, and the token gets them their old row.
  const joined =
    answer !== 'lost' &&
    (await post<JoinAnswer>('join', { code: member.code, token: member.token, name, language }).catch(() => undefined));
  return joined ? arrivalOf(joined, person) : { person, path: '' };
}

/** Why a member's token is refused. `lost`: the server can't be reached, so nothing is known. */
export type Absence = 'removed' | 'replaced' | 'deleted' | 'lost';

/** Asks the server whether somebody is still in their class. */
export async function checkMembership(post: Post, { code, id, token }: Membership): Promise<JoinAnswer | Absence> {
  try {
    return await post<JoinAnswer>('rejoin', { token });
  } catch (error) {
    if (!(error instanceof RefusedByServer) || error.reason !== 'no such learner') return 'lost';
    if (error.isRemoved) return 'removed';
    return post<{ isEnrolled: boolean }>('enrolled', { code, id }).then(
      ({ isEnrolled }) => (isEnrolled ? 'replaced' : 'deleted'),
      (failure: unknown) => (failure instanceof RefusedByServer ? 'deleted' : 'lost'),
    );
  }
}

/** The people in this browser who are a given learner. After a merge there may be two, and their IDs may be outdated. */
async function peopleWhoAre(post: Post, { code, id }: JoinAnswer): Promise<Person[]> {
  const classmates = people().filter(({ member }) => member?.code === code);
  const now = await Promise.all(
    classmates.map(async ({ member }) => (member!.id === id ? { id } : checkMembership(post, member!))),
  );
  return classmates.filter((_, i) => typeof now[i] === 'object' && now[i].id === id);
}

/** Finds the owner of a personal link, with the work that they have in this browser. Rejects if the link doesn't work. */
export async function joinByLink(post: Post, token: string): Promise<Arrival> {
  const joined = await post<JoinAnswer>('rejoin', { token });
  const [known] = await peopleWhoAre(post, joined);
  const ids = [joined.id, ...joined.formerIds];
  const own = profileOwners().filter(({ code, id }) => code === joined.code && ids.includes(id));
  const left = own.find(({ profile }) => hasUnsentWork(profile)) ?? own[0];
  return { ...arrivalOf(joined, known ?? { profile: left?.profile ?? newProfile() }), path: 'join/' };
}

/** Signs out everyone else who is remembered and came from an LMS, which is also how they get back in. */
export async function endOtherLaunches(post: Post, launched: Person | undefined): Promise<void> {
  forgetLmsKeys();
  for (const person of people()) {
    if (!person.member || person.profile === launched?.profile) continue;
    // A sign-in from before 2.0.0 doesn't say where it came from.
    const known = person.member.isInLms === undefined ? await checkMembership(post, person.member) : person.member;
    if (typeof known === 'object' && known.isInLms) signOut(person);
  }
}
