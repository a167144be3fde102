import type { Process } from '../../host/index.ts';
import type { Co } from '../../sim/index.ts';

/* Reads files that images use when they start, such as those in /docker-entrypoint-initdb.d. */

/** Compares names like `sort -V`: numbers in them by value. */
export function byVersion(a: string, b: string): number {
  const partsOf = (name: string): readonly string[] => name.match(/\d+|\D+/g) ?? [];
  const [ours, theirs] = [partsOf(a), partsOf(b)];
  const at = ours.findIndex((part, i) => part !== theirs[i]);
  const [left, right] = [ours[at] ?? '', theirs[at] ?? ''];
  if (at < 0) return ours.length - theirs.length;
  return /^\d/.test(left) && /^\d/.test(right) ? Number(left) - Number(right) : left < right ? -1 : 1;
}

/** The files of a folder sorted by name, with numbers in them by value; none if the folder does not exist. */
export function filesIn({ space: { files } }: Process, folder: string): string[] {
  if (!files.exists(folder) || files.stat(folder).kind !== 'directory') return [];
  return files
    .list(folder)
    .sort(byVersion)
    .map((name) => `${folder}/${name}`)
    .filter((path) => files.exists(path) && files.stat(path).kind !== 'directory');
}

export const isExecutable = ({ space: { files } }: Process, path: string): boolean =>
  (files.stat(path).mode & 0o111) !== 0;

/** Runs a shell script and returns its exit status. */
export function* runScript(self: Process, path: string): Co<number> {
  const argv = isExecutable(self, path) ? [path] : [self.which('bash') ? 'bash' : 'sh', path];
  return (yield* self.wait(self.spawn({ argv }))).code;
}

/** The line in the log about skipped statements of a file. */
export function leftOut(left: readonly string[] = []): string {
  if (left.length === 0) return '';
  const first = (left[0] ?? '').replace(/\s+/g, ' ').slice(0, 60);
  return `Swarmbox does not emulate ${left.length} statement${left.length === 1 ? '' : 's'} of this file, the first: ${first}\n`;
}

/** The functions with which a database handles the files of its first start. */
export interface FirstStart {
  /** Prints a line of the entrypoint about a file. */
  readonly note: (text: string) => Co<void>;
  /** Runs the text of an SQL file. Returns false if it failed; then the server does not start. */
  readonly sql: (text: string, path: string) => Co<boolean>;
  /** The exit status after a failed file. */
  readonly failed: number;
}

const gzipped = '\x1f\u008b\b';

/** Runs the files of /docker-entrypoint-initdb.d. @returns the status of the first one that fails, 0 if none does */
export function* firstStart(self: Process, { note, sql, failed }: FirstStart): Co<number> {
  const script = '/usr/local/bin/docker-entrypoint.sh';
  for (const path of filesIn(self, '/docker-entrypoint-initdb.d')) {
    if (path.endsWith('.sh')) {
      yield* note(`${script}: ${isExecutable(self, path) ? 'running' : 'sourcing'} ${path}`);
      const status = yield* runScript(self, path);
      if (status !== 0) return status;
    } else if (/\.sql(\.(gz|xz|zst))?$/.test(path)) {
      yield* note(`${script}: running ${path}`);
      const text = yield* self.readAll(yield* self.open(path, 'r'));
      if (!(yield* sql(text.startsWith(gzipped) ? text.slice(gzipped.length) : text, path))) return failed;
    } else yield* note(`${script}: ignoring ${path}`);
  }
  return 0;
}
