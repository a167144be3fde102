import { gzip } from '../../host/archives/gzip.ts';
import { Errno, utf8Length, type Process } from '../../host/index.ts';
import { entriesOf, extract } from '../../host/archives/tar-files.ts';
import { packArchive, unpackArchive, type ArchiveEntry } from '../../host/archives/tar.ts';
import type { Co } from '../../sim/index.ts';
import { strftime } from '../../text/strftime.ts';
import { isBusybox } from '../shared/busybox.ts';
import { Failure, program, readOptions } from '../shared/options.ts';
import { matchesAny } from '../shared/paths.ts';

const GNU = "Try 'tar --help' or 'tar --usage' for more information.";

function modeText({ kind, mode }: ArchiveEntry): string {
  const letters = Array.from('rwxrwxrwx', (letter, n) => ((mode >> (8 - n)) & 1 ? letter : '-')).join('');
  return ({ directory: 'd', symlink: 'l', file: '-' } as const)[kind] + letters;
}

const shownName = ({ name, kind }: ArchiveEntry): string => `${name}${kind === 'directory' ? '/' : ''}`;

function* create(
  self: Process,
  from: string,
  names: readonly string[],
  isWanted: (entry: ArchiveEntry) => boolean,
  tell: (entry: ArchiveEntry) => Co<void>,
): Co<string> {
  if (names.length === 0) throw new Failure(`Cowardly refusing to create an empty archive\n${GNU}`, 2);
  const entries: ArchiveEntry[] = [];
  for (const name of names) {
    const path = name.startsWith('/') ? name : `${from}/${name}`;
    if (name.startsWith('/')) yield* self.printError("tar: Removing leading `/' from member names\n");
    if (!self.disk.exists(path))
      throw new Failure(
        `${name}: Cannot stat: No such file or directory\ntar: Exiting with failure status due to previous errors`,
        2,
      );
    const found = entriesOf(self.disk, self.disk.realpath(path), name.replace(/^\/+|\/+$/g, '') || '.').filter(
      isWanted,
    );
    for (const entry of found) yield* tell(entry);
    entries.push(...found);
  }
  return packArchive(entries);
}

/** Packs and unpacks archives. */
export const main = program(function* (self) {
  const [, first = '', ...rest] = self.argv;
  // The first word may lack its dash.
  const args = [/^[a-zA-Z]+$/.test(first) ? `-${first}` : first, ...rest];
  const options = yield* readOptions(
    self,
    `c|create x|extract|get t|list v|verbose z|gzip f|file= C|directory= O|to-stdout exclude= strip-components=
    o|no-same-owner numeric-owner`,
    {
      args,
      status: 2,
      // Modes and owners are always restored.
      inert: 'p|preserve-permissions|same-permissions same-owner',
    },
  );
  const work = options.last('c', 'x', 't');
  const excluded = options.values('exclude').flatMap((pattern) => [pattern, `${pattern}/*`]);
  const isWanted = (entry: ArchiveEntry): boolean =>
    !matchesAny(excluded, entry.name) && !matchesAny(excluded, `/${entry.name}`);
  if (work === undefined)
    throw new Failure(`You must specify one of the '-Acdtrux', '--delete' or '--test-label' options\n${GNU}`, 2);
  const name = options.value('f') ?? '-';
  const directory = self.resolve(options.value('C') ?? '.');
  if (!self.disk.exists(directory))
    throw new Failure(
      `${options.value('C') ?? ''}: Cannot open: No such file or directory\ntar: Error is not recoverable: exiting now`,
      2,
    );
  const out = (name === '-' && work === 'c') || options.has('O') ? self.stderr : self.stdout;
  const tell = function* (entry: ArchiveEntry): Co<void> {
    if (work === 't' && options.has('v')) {
      const owner = [entry.uid, entry.gid]
        .map((id) => (id === 0 && !options.has('numeric-owner') ? 'root' : id))
        .join('/');
      const size = String(utf8Length(entry.content)).padStart(Math.max(1, 18 - owner.length));
      yield* out.write(
        `${modeText(entry)} ${owner} ${size} ${strftime('%Y-%m-%d %H:%M', entry.mtime * 1e6)} ${shownName(entry)}${entry.kind === 'symlink' ? ` -> ${entry.target}` : ''}\n`,
      );
    } else if (work === 't' || options.has('v')) yield* out.write(`${shownName(entry)}\n`);
  };
  if (work === 'c') {
    const archive = yield* create(self, directory, options.operands, isWanted, tell);
    const text = options.has('z') ? gzip(archive) : archive;
    if (name === '-') yield* self.print(text);
    else self.disk.writeFile(self.resolve(name), text);
    return 0;
  }
  let text: string;
  try {
    text = name === '-' ? yield* self.readAll(self.stdin) : self.disk.readFile(self.resolve(name));
  } catch (error) {
    if (!(error instanceof Errno)) throw error;
    if (isBusybox(self)) throw new Failure(`can't open '${name}': ${error.message}`);
    throw new Failure(`${name}: Cannot open: ${error.message}\ntar: Error is not recoverable: exiting now`, 2);
  }
  const entries = unpackArchive(text);
  if (!entries)
    throw new Failure(
      'This does not look like a tar archive\ntar: Exiting with failure status due to previous errors',
      2,
    );
  const wanted = options.operands.map((each) => each.replace(/\/+$/, ''));
  const chosen = entries
    .filter(isWanted)
    .filter(
      (entry) => wanted.length === 0 || wanted.some((each) => entry.name === each || entry.name.startsWith(`${each}/`)),
    );
  for (const entry of chosen) yield* tell(entry);
  if (work !== 'x') return 0;
  if (options.has('O')) for (const { content } of chosen) yield* self.print(content);
  else {
    const { uid, gid } = self.user;
    const owner = options.has('o') || uid !== 0 ? { uid, gid } : {};
    const stripped = (path: string): string =>
      path
        .split('/')
        .slice(Number(options.value('strip-components') ?? 0))
        .join('/');
    const placed = chosen.map((entry) => ({ ...entry, ...owner, name: stripped(entry.name) }));
    extract(
      self.disk,
      directory,
      placed.filter((entry) => entry.name !== ''),
    );
  }
  return 0;
});
