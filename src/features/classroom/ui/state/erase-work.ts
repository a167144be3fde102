import { BrowserBackend } from '../../../../client/storage/browser.ts';
import { LabStore } from '../../../../client/storage/lab-store.ts';
import { StorageError } from '../../../../client/storage/backend.ts';
import { profilePrefix } from '../../../../ui/storage/course-storage.ts';
import type { ClassConnection } from '../../model/server-connection.ts';
import { WorkSync } from '../../model/work/sync.ts';
import { signOut, type Person } from './people.ts';

/**
 * Signs a learner out and removes their work from this browser, once the server has all of it.
 * @returns false, with nothing removed, if the server has no room for something
 * @throws if the server refuses or can't be reached, or storage fails
 */
export async function signOutAndErase(post: ClassConnection['post'], person: Required<Person>): Promise<boolean> {
  const store = new LabStore(new BrowserBackend(profilePrefix(person.profile)));
  if (!(await new WorkSync({ store, post, token: person.member.token }).exchange())) return false;
  if (!signOut(person)) throw new StorageError('blocked');
  // The ledger goes before the labs, so that no other tab can report them as deleted to the server.
  for (const key of store.values.keys()) store.values.delete(key);
  await store.update(async (labs) => Promise.all((await labs.keys()).map(labs.delete)));
  return true;
}
