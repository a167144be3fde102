import { BrowserBackend } from '../../../../client/storage/browser.ts';
import { LabStore } from '../../../../client/storage/lab-store.ts';
import { profilePrefix } from '../../../../ui/storage/course-storage.ts';
import type { ClassConnection } from '../../model/server-connection.ts';
import type { JoinAnswer } from '../../model/protocol.ts';
import { WorkSync } from '../../model/work/sync.ts';
import { peopleWhoAre } from './join.ts';
import { forget } from './people.ts';

/**
 * Removes a learner and their work from this browser, once the server has all of it.
 * @returns false, with nothing removed, if the server has no room for something
 * @throws if the server refuses or can't be reached, or storage fails
 */
export async function signOut(post: ClassConnection['post'], token: string): Promise<boolean> {
  const own = await peopleWhoAre(post, await post<JoinAnswer>('rejoin', { token }));
  const stores = own.flatMap(({ profile }) =>
    profile ? new LabStore(new BrowserBackend(profilePrefix(profile))) : [],
  );
  for (const store of stores) if (!(await new WorkSync({ store, post, token }).exchange())) return false;

  for (const person of own) forget(person);
  for (const store of stores) await eraseWork(store);
  return true;
}

export async function eraseWork(store: LabStore): Promise<void> {
  // The ledger goes before the labs, so that no other tab can report them as deleted to the server.
  for (const key of store.values.keys()) store.values.delete(key);
  await store.update(async (labs) => Promise.all((await labs.keys()).map(labs.delete)));
}
