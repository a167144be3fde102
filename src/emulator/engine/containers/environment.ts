import { ApiError } from '../../api/index.ts';
import type { FileSystem, Space, User } from '../../host/index.ts';
import type { Container } from './container.ts';

const defaultPath = '/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin';

/** The environment of a container's processes: Docker's own variables, then the configuration's. */
export function environmentOf(
  container: Container,
  user: User,
  extra: readonly string[] = [],
  tty = container.config.Tty,
): Map<string, string> {
  const env = new Map([
    ['PATH', defaultPath],
    ['HOSTNAME', container.config.Hostname],
  ]);
  if (tty) env.set('TERM', 'xterm');
  for (const pair of [...container.config.Env, ...extra]) {
    const at = pair.indexOf('=');
    if (at > 0) env.set(pair.slice(0, at), pair.slice(at + 1));
  }
  if (!env.has('HOME')) env.set('HOME', user.uid === 0 ? '/root' : homeOf(container.space, user));
  return env;
}

function homeOf(space: Space | undefined, user: User): string {
  const row = space && passwd(space.files).find((fields) => fields[0] === user.name);
  return row?.[5] ?? '/';
}

const rowsOf = (files: FileSystem, path: string): string[][] =>
  files.exists(path)
    ? files
        .readFile(path)
        .split('\n')
        .map((line) => line.split(':'))
    : [];
const passwd = (files: FileSystem): string[][] => rowsOf(files, '/etc/passwd');

/** The highest user or group ID that runc accepts. */
const highest = 2 ** 31 - 1;

function inRange(id: number): number {
  if (id <= highest) return id;
  throw new ApiError(400, `uids and gids must be in range 0-${String(highest)}`);
}

const isNumber = (text: string): boolean => /^\d+$/.test(text);

/** A group's number; throws the daemon's error for a name that is not in /etc/group. */
function groupOf({ files }: Space, name: string, begin = 'unable'): number {
  if (isNumber(name)) return inRange(Number(name));
  const row = rowsOf(files, '/etc/group').find((fields) => fields[0] === name);
  if (!row) throw new ApiError(400, `${begin} to find group ${name}: no matching entries in group file`);
  return Number(row[2]);
}

/**
 * Resolves `name`, `uid` or `uid:gid`; throws runc's error for a name that is not in /etc/passwd (models moby/sys/user
 * GetExecUser).
 *
 * @param more further groups, by name or number (`--group-add`)
 */
export function userOf(space: Space, text: string, more?: readonly string[] | null): User {
  const added = (more ?? []).map((name) => groupOf(space, name, 'Unable'));
  const [who = '', group = ''] = text.split(':');
  if (who + group === '') return { name: 'root', uid: 0, gid: 0, groups: added };
  const row = passwd(space.files).find((fields) => fields[isNumber(who || '0') ? 2 : 0] === (who || '0'));
  if (!row && !isNumber(who || '0'))
    throw new ApiError(400, `unable to find user ${who}: no matching entries in passwd file`);
  const uid = inRange(Number(row?.[2] ?? who));
  const gid = group === '' ? Number(row?.[3] ?? 0) : groupOf(space, group);
  // Naming a group leaves out those of which /etc/group makes the user a member.
  const joined = rowsOf(space.files, '/etc/group')
    .filter((fields) => row && group === '' && fields[3]?.split(',').includes(row[0] ?? ''))
    .map((fields) => Number(fields[2]));
  return { name: row?.[0] ?? who, uid, gid, groups: [...joined, ...added] };
}
