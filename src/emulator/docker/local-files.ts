import { Errno, type Process } from '../host/index.ts';
import type { Co } from '../sim/index.ts';
import { Failure } from './failure.ts';

/* Files on the client's own machine. Their errors become a Failure in Go's format: `open notes/x: not a directory`. */

/** Adds a command's own words to the description of a file error. */
type Explain = (problem: string) => string;

/** Rethrows a file error as a Failure, and any other error as it is. A broken pipe must end the process silently. */
function fail(error: unknown, access: 'read' | 'write', path: string, explain: Explain = (problem) => problem): never {
  if (!(error instanceof Errno) || error.code === 'EPIPE') throw error;
  // Opening a directory for reading succeeds, and so does opening a file on a full disk.
  const operation = error.code === (access === 'read' ? 'EISDIR' : 'ENOSPC') ? access : 'open';
  throw new Failure(explain(`${operation} ${path}: ${error.message.toLowerCase()}`));
}

/** Runs work on the file system, and reports its errors under a path. */
export function accessFile<T>(access: 'read' | 'write', path: string, work: () => T, explain?: Explain): T {
  try {
    return work();
  } catch (error) {
    return fail(error, access, path, explain);
  }
}

export function* readLocalFile(self: Process, path: string, explain?: Explain): Co<string> {
  try {
    const file = yield* self.open(path, 'r');
    const text = yield* self.readAll(file);
    file.close();
    return text;
  } catch (error) {
    return fail(error, 'read', path, explain);
  }
}

/** Reads a file, or standard input if the path is `-`. */
export function* readInput(self: Process, path: string, explain?: Explain): Co<string> {
  if (path !== '-') return yield* readLocalFile(self, path, explain);
  try {
    return yield* self.readAll(self.stdin);
  } catch (error) {
    return fail(error, 'read', path, explain);
  }
}

export function* writeLocalFile(self: Process, path: string, text: string, explain?: Explain): Co<void> {
  try {
    const file = yield* self.open(path, 'w');
    yield* file.write(text);
    file.close();
  } catch (error) {
    fail(error, 'write', path, explain);
  }
}

export const parentOf = (path: string): string =>
  path
    .replace(/\/+$/, '')
    .replace(/[^/]*$/, '')
    .replace(/(.)\/+$/, '$1') || '.';

/** What is at a path, or undefined if nothing is. */
export function kindAt(self: Process, path: string): 'directory' | 'file' | undefined {
  const { files } = self.space;
  if (!files.exists(self.resolve(path))) return undefined;
  return files.stat(self.resolve(path)).kind === 'directory' ? 'directory' : 'file';
}

/** Checks the path of `--output`, which the client does before it asks the engine for the content. */
export function checkOutputPath(self: Process, path: string, explain: Explain): void {
  const parent = parentOf(path);
  const kind = kindAt(self, parent);
  const reason = kind ? 'not a directory' : 'no such file or directory';
  if (kind !== 'directory') throw new Failure(explain(`invalid output path: stat ${parent}: ${reason}`));
  if (kindAt(self, path) === 'directory') throw new Failure(explain('cannot write to a directory'));
}
