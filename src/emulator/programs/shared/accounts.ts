import type { FileSystem, Process } from '../../host/index.ts';
import { Failure } from './options.ts';
import { gidOf } from './owners.ts';

export const [PASSWD, GROUP] = ['/etc/passwd', '/etc/group'];

const FIRST = 1000;

type Row = string[];

export const rowsOf = (files: FileSystem, path: string): Row[] =>
  files
    .readFile(path)
    .split('\n')
    .filter((line) => line !== '')
    .map((line) => line.split(':'));

export const saveRows = (files: FileSystem, path: string, rows: readonly Row[]): void =>
  files.writeFile(path, rows.map((row) => `${row.join(':')}\n`).join(''));

/** Where the search for a system account's ID starts: `adduser` counts up from 100, and `useradd` down from 999. */
type SystemIds = 100 | 999 | undefined;

function nextId(rows: readonly Row[], system: SystemIds): number {
  const taken = rows.map((row) => Number(row[2]));
  let id = system ?? Math.max(FIRST - 1, ...taken.filter((each) => each < 60_000)) + 1;
  while (taken.includes(id)) id += system === 999 ? -1 : 1;
  return id;
}

/** The ID of a group that an option names, if it was given. */
export function groupId(self: Process, word: string | undefined): number | undefined {
  const gid = gidOf(self, word ?? '');
  if (word !== undefined && gid === undefined) throw new Failure(`group '${word}' does not exist`, 6);
  return gid;
}

export function mustBeRoot({ user }: Process, words: string): void {
  if (user.uid !== 0) throw new Failure(words);
}

export function addGroup(files: FileSystem, name: string, id?: number, system?: SystemIds): number {
  const rows = rowsOf(files, GROUP);
  const gid = id ?? nextId(rows, system);
  saveRows(files, GROUP, [...rows, [name, 'x', String(gid), '']]);
  return gid;
}

interface Account {
  readonly name: string;
  readonly home: string;
  readonly shell: string;
  readonly comment?: string;
  readonly uid?: number;
  /** The primary group. By default, one with the user's name. */
  readonly gid: number | undefined;
  readonly system: SystemIds;
  /** Whether to make the home directory. */
  readonly makeHome: boolean;
}

export function addUser(files: FileSystem, account: Account): number {
  const { name, home, shell, comment = '', uid, system, makeHome } = account;
  const rows = rowsOf(files, PASSWD);
  const id = uid ?? nextId(rows, system);
  const known = rowsOf(files, GROUP).find(([group]) => group === name);
  const gid = account.gid ?? (known ? Number(known[2]) : addGroup(files, name, id));
  saveRows(files, PASSWD, [...rows, [name, 'x', String(id), String(gid), comment, home, shell]]);
  if (makeHome && !files.exists(home)) {
    files.mkdir(home, { parents: true });
    files.chown(home, id, gid);
  }
  return id;
}

/** Adds a user to a group, as `usermod -aG docker ann` does. */
export function joinGroup(files: FileSystem, name: string, group: string): void {
  const rows = rowsOf(files, GROUP);
  const row = rows.find(([each]) => each === group);
  if (!row) throw new Failure(`group '${group}' does not exist`, 6);
  const members = (row[3] ?? '').split(',').filter(Boolean);
  if (!members.includes(name)) row[3] = [...members, name].join(',');
  saveRows(files, GROUP, rows);
}

export const hasUser = (files: FileSystem, name: string): boolean =>
  rowsOf(files, PASSWD).some(([each]) => each === name);

/** Removes a user from all supplementary groups, except some. */
export function leaveGroups(files: FileSystem, name: string, except: readonly string[]): void {
  const rows = rowsOf(files, GROUP);
  for (const row of rows)
    if (!except.includes(row[0]!))
      row[3] = (row[3] ?? '')
        .split(',')
        .filter((each) => each !== name)
        .join(',');
  saveRows(files, GROUP, rows);
}
