import { Errno, utf8Length, type FileSystem, type Process } from '../../host/index.ts';
import { entriesOf, extract } from '../../host/archives/tar-files.ts';
import { packArchive, unpackArchive, type ArchiveEntry } from '../../host/archives/tar.ts';
import type { Co } from '../../sim/index.ts';
import { DaemonError, Failure } from '../failure.ts';
import { humanSize } from '../format/units.ts';
import { accessFile, checkOutputPath, kindAt, parentOf, writeLocalFile } from '../local-files.ts';
import { parseImageOf } from '../pull.ts';
import { pathOf } from '../service/find.ts';
import type { Call, Command } from '../command.ts';
import { clientTraits } from '../versions.ts';

/** One side of a copy. */
interface ContainerPath {
  /** Undefined for a file of the machine on which the client runs. */
  readonly container: string | undefined;
  readonly path: string;
}

/** Reads `CONTAINER:PATH` or a local path. A local path with a colon must be absolute or begin with a dot. */
function containerPathOf(text: string): ContainerPath {
  const at = text.indexOf(':');
  return text.startsWith('/') || text.startsWith('.') || at < 0
    ? { container: undefined, path: text }
    : { container: text.slice(0, at), path: text.slice(at + 1) };
}

const baseOf = (path: string): string => path.replace(/\/+$/, '').split('/').at(-1) ?? '';

/** The state of the destination before anything is sent. */
interface Target {
  readonly path: string;
  readonly kind: 'directory' | 'file' | undefined;
}

/** The directory to unpack into, and the new name of the copied file (models moby pkg/archive PrepareArchiveCopy). */
function arrangement(source: string, ofDirectory: boolean, target: Target): { directory: string; name: string } {
  const contents = /(^|\/)\.$/.test(source);
  if (target.kind === 'directory') return { directory: target.path, name: contents ? '' : baseOf(source) };
  if (target.kind === 'file' && ofDirectory) throw new Failure('cannot copy directory');
  if (target.kind === undefined && target.path.endsWith('/') && !ofDirectory) throw new Failure('no such directory');
  return { directory: parentOf(target.path), name: baseOf(target.path) };
}

/**
 * An archive's entries under another name: `name` replaces that of the first, which is the copied file or directory.
 */
function renamed(entries: readonly ArchiveEntry[], name: string): ArchiveEntry[] {
  const [top] = entries;
  if (!top || top.name === name) return [...entries];
  return entries
    .map((entry) => ({ ...entry, name: `${name}${entry.name.slice(top.name.length)}`.replace(/^\//, '') }))
    .filter((entry) => entry.name !== '');
}

/** `docker cp`. */
export const cp: Command = function* (call) {
  const [from, to] = call.args.map(containerPathOf) as [ContainerPath, ContainerPath];
  if (call.args[0] === '' || call.args[1] === '')
    throw new Failure(`${call.args[0] === '' ? 'source' : 'destination'} can not be empty`);
  if (from.container !== undefined && to.container !== undefined)
    throw new Failure('copying between containers is not supported');
  if (from.container !== undefined) return yield* copyFrom(call, from.container, from.path, to.path);
  if (to.container !== undefined) return yield* copyTo(call, from.path, to.container, to.path);
  throw new Failure('must specify at least one container source');
};

const archiveOf = (container: string): string => pathOf('containers', container, '/archive');

function* copyFrom(call: Call, container: string, source: string, target: string): Co<void> {
  const { self, api } = call;
  const { files } = self.space;
  const local = self.resolve(target);
  if (target !== '-' && !files.exists(parentOf(local)))
    throw new Failure(`invalid output path: directory "${parentOf(target)}" does not exist`);
  if (target !== '-' && kindAt(self, parentOf(local)) === 'file') throw new Failure(`stat ${local}: not a directory`);
  const archive = yield* api.get<string>(archiveOf(container), { path: source });
  if (target === '-') {
    if (self.stdout.terminal) throw new Failure('cowardly refusing to save to a terminal. Use the -o flag or redirect');
    return yield* self.print(archive);
  }
  const entries = unpackArchive(archive) ?? [];
  const kind = kindAt(self, local);
  const slash = target.endsWith('/') ? '/' : '';
  const ofDirectory = entries[0]?.kind === 'directory' || /(^|\/)\.$/.test(source);
  const { directory, name } = arrangement(source, ofDirectory, { path: `${local}${slash}`, kind });
  const plain = call.flags.is('archive') ? entries : entries.map((entry) => ({ ...entry, ...ownerOf(self) }));
  accessFile('write', local, () => {
    if (/(^|\/)\.$/.test(source)) extract(files, kind === undefined ? made(files, local) : local, plain);
    else extract(files, directory, renamed(plain, name));
  });
  yield* reportCopy(call, archive, target, !ofDirectory);
}

const ownerOf = ({ user }: Process): { uid: number; gid: number } => ({ uid: user.uid, gid: user.gid });

function made(files: FileSystem, path: string): string {
  files.mkdir(path);
  return path;
}

function* copyTo(call: Call, source: string, container: string, target: string): Co<void> {
  const { self, api, flags } = call;
  const path = `/${target.replace(/^\/+/, '')}`;
  const kind = yield* remoteKind(call, container, path);
  let archive: string;
  let directory = path;
  if (source === '-') {
    if (kind !== 'directory') throw new Failure(`destination "${container}:${target}" must be a directory`);
    archive = yield* self.readAll(self.stdin);
  } else {
    const local = self.resolve(source);
    const entries = localEntries(self, local, source);
    const contents = /(^|\/)\.$/.test(source);
    const place = arrangement(source, entries[0]?.kind === 'directory', { path, kind });
    directory = place.directory;
    const own = flags.is('archive') ? entries : entries.map((entry) => ({ ...entry, ...ownerOf(self) }));
    archive = packArchive(renamed(own, contents && kind === 'directory' ? '' : place.name));
  }
  yield* api.call('PUT', archiveOf(container), {
    query: { path: directory, noOverwriteDirNonDir: true, copyUIDGID: flags.is('archive') },
    body: archive,
  });
  yield* reportCopy(call, archive, `${container}:${target}`, source !== '-');
}

function localEntries(self: Process, local: string, shown: string): ArchiveEntry[] {
  try {
    return entriesOf(self.space.files, local, baseOf(local) || '.');
  } catch (error) {
    if (!(error instanceof Errno)) throw error;
    throw new Failure(`lstat ${self.resolve(shown)}: ${error.message.toLowerCase()}`);
  }
}

/** The kind of file at a path of a container; undefined if there is none. Throws DaemonError for a missing container. */
function* remoteKind({ api }: Call, container: string, path: string): Co<'directory' | 'file' | undefined> {
  try {
    const { headers } = yield* api.call('HEAD', archiveOf(container), { query: { path } });
    const text = headers['x-docker-container-path-stat'] ?? '';
    const { mode } = JSON.parse(atob(text)) as { mode: number };
    return mode >= 0x8000_0000 ? 'directory' : 'file';
  } catch (error) {
    if (error instanceof DaemonError && error.reason.startsWith('No such container')) throw error;
    if (error instanceof DaemonError && error.status === 404) return undefined;
    throw error;
  }
}

/**
 * Prints a message, but only on a terminal and without --quiet.
 *
 * @param knowsContent whether the client can tell the size of the files in the archive
 */
function* reportCopy({ self, flags }: Call, archive: string, target: string, knowsContent: boolean): Co<void> {
  if (flags.is('quiet') || !self.stdout.terminal) return;
  const sent = utf8Length(archive);
  const files = knowsContent ? (unpackArchive(archive) ?? []).filter(({ kind }) => kind === 'file') : undefined;
  const content = files?.reduce((sum, entry) => sum + utf8Length(entry.content), 0);
  const size = clientTraits(self).reportsContentSize
    ? `${humanSize(content ?? sent, 3)}${content === undefined ? '' : ` (transferred ${humanSize(sent, 3)})`}`
    : humanSize(sent);
  yield* self.printError(`Successfully copied ${size} to ${target}\n`);
}

/** `docker export`. */
export const exportContainer: Command = function* ({ self, api, args, flags }) {
  const output = flags.text('output');
  if (!output && self.stdout.terminal)
    throw new Failure('cowardly refusing to save to a terminal. Use the -o flag or redirect');
  const explain = (problem: string): string => `failed to export container: ${problem}`;
  if (output) checkOutputPath(self, output, explain);
  const archive = yield* api.get<string>(pathOf('containers', args[0] as string, '/export'));
  if (!output) return yield* self.print(archive);
  return yield* writeLocalFile(self, output, archive, explain);
};

interface Committed {
  Id: string;
}

/** `docker commit`. */
export const commit: Command = function* ({ self, api, args, flags }) {
  const [container = '', reference = ''] = args;
  if (flags.has('pause') && flags.has('no-pause'))
    throw new Failure('conflicting options: --no-pause and --pause cannot be used together');
  const { name: repo, tag = 'latest', digest } = reference === '' ? { name: '', tag: '' } : parseImageOf(reference);
  if (digest !== undefined) throw new Failure('refusing to create a tag with a digest reference');
  const { Id } = yield* api.post<Committed>('/commit', undefined, {
    container,
    repo,
    tag,
    comment: flags.text('message'),
    author: flags.text('author'),
    changes: flags.all('change').join('\n'),
    pause: String(flags.get<boolean>('pause') ?? !flags.is('no-pause')),
  });
  yield* self.print(`${Id}\n`);
};
