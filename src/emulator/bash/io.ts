import { Errno, type OpenFile } from '../host/index.ts';
import { load, type Co } from '../sim/index.ts';
import { ShellError } from './flow.ts';
import type { Io, Shell } from './state.ts';

/** Writes to a descriptor of `io`; throws Errno EBADF when it is closed. */
export function* write(io: Io, fd: number, text: string): Co<void> {
  const file = io.get(fd);
  if (!file) throw new Errno('EBADF');
  if (text) yield* file.write(text);
}

/** Prints `bash: message` on standard error, with the prefix of this kind of shell. */
export function* complain(sh: Shell, io: Io, message: string): Co<void> {
  yield* io.get(2)?.write(`${sh.prefix}: ${message}\n`) ?? nothing();
}

function* nothing(): Co<void> {
  // Standard error is closed: the message is lost.
}

/** Reads a line (without its newline) one character at a time, so that the next reader gets the rest. */
export function* readLine(file: OpenFile, stop = '\n', limit = Infinity): Co<{ text: string; ended: boolean }> {
  let text = '';
  while (text.length < limit) {
    const next = yield* file.read(1);
    if (next === '') return { text, ended: true };
    if (next === stop) return { text, ended: false };
    text += next;
  }
  return { text, ended: false };
}

const missing = { bash: '', ash: 'nonexistent directory', dash: 'Directory nonexistent' } as const;

const connections = () => import('./tcp.ts');

/** Opens a redirection's file. Throws ShellError: `nofile: No such file or directory`. */
export function* openTarget(sh: Shell, path: string, mode: 'r' | 'w' | 'a' | 'rw'): Co<OpenFile> {
  if (sh.flavour === 'bash' && /^\/dev\/tcp\/[^/]+\/\d+$/.test(path)) {
    const { openConnection } = yield* load(connections);
    return yield* openConnection(sh, path);
  }
  try {
    return yield* sh.self.open(path, mode);
  } catch (error) {
    if (!(error instanceof Errno)) throw error;
    if (sh.flavour === 'bash') throw new ShellError(`${path}: ${error.message}`);
    const short =
      error.code === 'ENOENT' && mode !== 'r' ? missing[sh.flavour] : error.message.replace(' or directory', '');
    throw new ShellError(
      `${sh.flavour === 'ash' ? "can't" : 'cannot'} ${mode === 'r' ? 'open' : 'create'} ${path}: ${sh.flavour === 'ash' ? short.replace('No', 'no') : short}`,
      sh.flavour === 'ash' ? 1 : 2,
    );
  }
}
