import { Errno, type Process } from '../../host/index.ts';
import type { Co } from '../../sim/index.ts';
import { Failure } from '../shared/options.ts';

/** A file's text, or standard input without a name. Throws Failure with openssl's message. */
export function* readInput(self: Process, path: string | undefined, what: string): Co<string> {
  if (path === undefined) return yield* self.readAll(self.stdin);
  try {
    const file = yield* self.open(path, 'r');
    const text = yield* self.readAll(file);
    file.close();
    // An encrypted key differs only in its label.
    return what.endsWith('key') ? text.replaceAll('ENCRYPTED PRIVATE KEY', 'PRIVATE KEY') : text;
  } catch (error) {
    if (!(error instanceof Errno)) throw error;
    throw new Failure(`Could not open file or uri for loading ${what} from ${path}: ${error.message}`);
  }
}

/** Writes to a file, or to standard output without a name. */
export function* writeOutput(self: Process, path: string | undefined, text: string): Co<void> {
  if (path === undefined) {
    yield* self.print(text);
    return;
  }
  const file = yield* self.open(path, 'w');
  yield* file.write(text);
  file.close();
}

/** Writes a file that only its owner may read. */
export function* writeSecret(self: Process, path: string | undefined, text: string): Co<void> {
  yield* writeOutput(self, path, text);
  if (path !== undefined) self.space.files.chmod(self.resolve(path), 0o600);
}
