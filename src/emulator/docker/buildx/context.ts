import { Errno, type FileSystem, type Process } from '../../host/index.ts';
import { entriesOf } from '../../host/archives/tar-files.ts';
import { fileEntry, packArchive, unpackArchive, type ArchiveEntry } from '../../host/archives/tar.ts';
import type { Co } from '../../sim/index.ts';
import { Failure } from '../failure.ts';
import { accessFile } from '../local-files.ts';

/** The input of a build: an archive with `context/` and `dockerfile/`, and the file's name in the latter. */
export interface Inputs {
  readonly archive: string;
  readonly filename: string;
  /** Identifies the context, so that only changes are sent the next time. */
  readonly key: string;
}

/**
 * Collects the context and the Dockerfile (models docker/buildx build loadInputs).
 * @param path a directory, or `-` for an archive or a Dockerfile on standard input
 * @param file of `--file`; relative to where the command runs, `-` for standard input, empty for the context's own
 */
export function* inputsOf(self: Process, path: string, file: string): Co<Inputs> {
  const { files } = self.space;
  if (path === '') throw new Failure('please specify build context (e.g. "." for the current directory)');
  if (path === '-') return yield* fromInput(self, file);
  const directory = self.resolve(path);
  if (!isDirectory(files, directory)) {
    if (/^(?:https?:\/\/|git@|git:\/\/|github\.com\/)/.test(path))
      throw new Failure('a remote build context is not emulated by Swarmbox');
    throw new Failure(`unable to prepare context: path ${JSON.stringify(path)} not found`);
  }
  const context = accessFile('read', directory, () => entriesOf(files, directory, 'context', false));
  const key = directory.split('/').at(-1) ?? '';
  if (file === '-') {
    const text = yield* self.readAll(self.stdin);
    return {
      archive: packArchive([...context, fileEntry('dockerfile/Dockerfile', text)]),
      filename: 'Dockerfile',
      key,
    };
  }
  const whole = file === '' ? `${directory}/Dockerfile` : self.resolve(file);
  const [, folder = '', filename = ''] = /^(.*)\/([^/]*)$/.exec(whole) ?? [];
  if (!isDirectory(files, folder || '/'))
    throw new Failure(`resolve : lstat ${file.replace(/\/[^/]*$/, '')}: no such file or directory`);
  const definition = [filename, `${filename}.dockerignore`, ...(filename === 'Dockerfile' ? ['dockerfile'] : [])]
    .filter((name) => files.exists(`${folder}/${name}`) && files.stat(`${folder}/${name}`).kind === 'file')
    .flatMap((name) => entriesOf(files, files.realpath(`${folder}/${name}`), `dockerfile/${name}`, false));
  return { archive: packArchive([...context, ...definition]), filename, key };
}

function* fromInput(self: Process, file: string): Co<Inputs> {
  if (file === '-') throw new Failure("invalid argument: can't use stdin for both build context and dockerfile");
  const text = yield* self.readAll(self.stdin);
  const entries = unpackArchive(text);
  if (!entries || entries.length === 0) {
    if (file !== '') throw new Failure('ambiguous Dockerfile source: both stdin and flag correspond to Dockerfiles');
    return { archive: packArchive([fileEntry('dockerfile/Dockerfile', text)]), filename: 'Dockerfile', key: '' };
  }
  const named = (folder: string): ArchiveEntry[] =>
    entries.map((entry) => ({ ...entry, name: `${folder}/${entry.name.replace(/^\.\//, '')}` }));
  return {
    archive: packArchive([...named('context'), ...named('dockerfile')]),
    filename: file || 'Dockerfile',
    key: '',
  };
}

function isDirectory(files: FileSystem, path: string): boolean {
  try {
    return files.stat(path).kind === 'directory';
  } catch (error) {
    if (error instanceof Errno) return false;
    throw error;
  }
}
