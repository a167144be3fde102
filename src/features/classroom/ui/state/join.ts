import type { JoinAnswer } from '../../model/protocol.ts';
import { RefusedByServer, type ClassConnection } from '../../model/server-connection.ts';
import { shiftPath } from '../../../on-call/model/shift/id.ts';
import { newProfile, type Person } from './people.ts';

type Post = ClassConnection['post'];

/** Who has joined, and the path of the page that they go to. */
export interface Arrival {
  readonly person: Person;
  readonly path: string;
}

function arrivalOf(joined: JoinAnswer, person: Omit<Person, 'name'>): Arrival {
  const { code, id, token, name, last, actions, settings } = joined;
  const hand = person.member?.hand ?? false;
  // The class may have gone on since it began.
  const next = actions.findLast(({ deed: action }) => action.type === 'lesson')?.deed;
  const folder = next?.type === 'lesson' ? next.lesson : settings.lesson;
  const exam = actions.findLast(({ deed: action }) => action.type === 'shift')?.deed;
  return {
    person: { ...person, name, member: { code, id, token, name, heard: last, hand } },
    path: exam?.type === 'shift' && exam.shift ? shiftPath(exam.shift) : `${folder ?? 'lab'}/`,
  };
}

/** Joins as somebody new to this browser, who starts with no work. Rejects if the server refuses or can't be reached. */
export async function joinAsNew(post: Post, code: string, name: string, language: string): Promise<Arrival> {
  const joined = await post<JoinAnswer>('join', { code, name, language });
  return arrivalOf(joined, { profile: newProfile(), typedName: name });
}

/** Takes somebody back to their class. If that has ended or can't be reached, they still get back to their work. */
export async function joinAgain(post: Post, person: Person, language: string): Promise<Arrival> {
  const { member, name } = person;
  const joined =
    member &&
    (await post<JoinAnswer>('rejoin', { token: member.token })
      .catch((error: unknown) =>
        // Somebody who was removed may join like anyone else, and the token gets them their old row.
        error instanceof RefusedByServer
          ? post<JoinAnswer>('join', { code: member.code, token: member.token, name, language })
          : undefined,
      )
      .catch(() => undefined));
  return joined ? arrivalOf(joined, person) : { person, path: '' };
}
