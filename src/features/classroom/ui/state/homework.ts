import { siteRoot } from '../../../../ui/layout/site-root.ts';
import { profilePrefix } from '../../../../ui/storage/course-storage.ts';
import { localStore } from '../../../../ui/storage/safe-store.ts';
import type { Homework } from '../../model/marks/assignments.ts';
import { connectToClass } from '../../model/server-connection.ts';
import { people, profileOwners } from './people.ts';
import { Polled } from './polled.ts';

/** A learner's assignments, marks and exam. */
export const homeworkOf = (token: string, every: number): Polled<Homework> =>
  new Polled(() => connectToClass(siteRoot()).post<Homework>('homework', { token }), every);

/** Where a profile keeps the server's last answer. */
export const homeworkKey = 'swarmbox homework';

/** The code of a class that has assigned a lesson to somebody who uses this browser. */
export const classAssigning = (lesson: string | undefined): string | undefined =>
  [...profileOwners(), ...people().map(({ profile, member }) => ({ profile, code: member?.code }))].find(
    ({ profile }) => {
      const known = localStore.readJson<Homework>(profilePrefix(profile) + homeworkKey);
      return known && known.endsAt > Date.now() && known.assignments.some(({ item }) => item === lesson);
    },
  )?.code;
