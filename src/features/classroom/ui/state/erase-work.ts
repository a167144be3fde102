import { BrowserBackend } from '../../../../client/storage/browser.ts';
import { LabStore } from '../../../../client/storage/lab-store.ts';
import { StorageError } from '../../../../client/storage/backend.ts';
import { profilePrefix } from '../../../../ui/storage/course-storage.ts';
import type { ClassConnection } from '../../model/server-connection.ts';
import { WorkSync } from '../../model/work/sync.ts';
import { signOut, type Person } from './people.ts';

const storeOf = ({ profile }: Person): LabStore => new LabStore(new BrowserBackend(profilePrefix(profile)));

/**
 * Sends what the server lacks of a learner's work in this browser.
 * @returns false if the server has no room for something
 * @throws if the server refuses or can't be reached, or storage fails
 */
export const sendAllWork = (post: ClassConnection['post'], person: Required<Person>): Promise<boolean> =>
  new WorkSync({ store: storeOf(person), post, token: person.member.token }).exchange();

/** Signs a learner out and removes their work from this browser. */
export async function signOutAndErase(person: Required<Person>): Promise<void> {
  const store = storeOf(person);
  if (!signOut(person)) throw new StorageError('blocked');
  // The ledger goes before the labs, so that no other tab can report them as deleted to the server.
  for (const key of store.values.keys()) store.values.delete(key);
  await store.update(async (labs) => Promise.all((await labs.keys()).map(labs.delete)));
}
