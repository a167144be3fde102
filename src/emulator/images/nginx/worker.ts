import type { Process, User } from '../../host/index.ts';
import { permits } from '../../host/process/execute.ts';
import { BadConfiguration, find, type Block } from './config.ts';

/* The user of nginx's workers, and the files that they can reach (recording 223). */

const [READ, SEARCH] = [4, 1];

/** The user that the images' nginx was compiled with. */
const usual: User = { name: 'nginx', uid: 101, gid: 101 };

export const MISSING = '2: No such file or directory';
export const DENIED = '13: Permission denied';

/** Only a master that runs as root can follow the directive `user`. Throws BadConfiguration. */
export function workerUser({ user, space, host }: Process, directives: Block): User {
  if (user.uid !== 0) return user;
  const directive = find('user', directives);
  const [name = usual.name, group = name] = directive?.args ?? [];
  if ((name === usual.name && group === name) || host.olderRules?.has('servers are lenient')) return usual;
  const uid = space.users.find((each) => each.name === name)?.uid;
  const gid = space.groups.find((each) => each.name === group)?.gid;
  if (uid !== undefined && gid !== undefined) return { name, uid, gid };
  const call = uid === undefined ? `getpwnam("${name}")` : `getgrnam("${group}")`;
  throw new BadConfiguration(`${call} failed in ${directive?.place}`);
}

/** The error of a worker's stat() or open() for a path, as nginx prints it; undefined if the call succeeds. */
export function failureOf({ space: { files }, host }: Process, worker: User, call: 'stat' | 'open', path: string) {
  const lacks = (at: string, right: number): boolean =>
    files.exists(at) && !permits(files.stat(at), worker, right) && !host.olderRules?.has('servers are lenient');
  const folders = [...path.matchAll(/\/(?=.)/g)].map(({ index }) => path.slice(0, index) || '/');
  const isClosed = (at: string): boolean =>
    worker.uid !== 0 && lacks(at, SEARCH) && files.stat(at).kind === 'directory';
  if (folders.some(isClosed)) return DENIED;
  if (!files.exists(path)) return MISSING;
  return call === 'open' && lacks(path, READ) ? DENIED : undefined;
}
