import type { Redirection } from 'unbash';
import { Errno, type OpenFile } from '../host/index.ts';
import type { Co } from '../sim/index.ts';
import { unary } from './condition.ts';
import { expandQuoted, expandText } from './expand.ts';
import { ShellError } from './flow.ts';
import { openTarget } from './io.ts';
import type { Io, Shell } from './state.ts';

/** The files of a command after its redirections, and the files to close when it ends. */
export interface Redirected {
  io: Io;
  opened: OpenFile[];
}

/** Applies redirections in order. Throws ShellError with bash's message. */
export function* redirect(sh: Shell, list: readonly Redirection[], io: Io): Co<Redirected> {
  if (list.length === 0) return { io, opened: [] };
  const files = new Map(io);
  const opened: OpenFile[] = [];
  try {
    for (const item of list) yield* apply(sh, item, files, opened);
  } catch (error) {
    for (const file of opened) file.close();
    throw error;
  }
  return { io: files, opened };
}

function* apply(sh: Shell, item: Redirection, files: Map<number, OpenFile>, opened: OpenFile[]): Co<void> {
  const given = item.descriptor?.type === 'FileDescriptor' ? item.descriptor.value : undefined;
  if (item.type === 'HereString') {
    const text = item.target ? yield* expandText(sh, item.target, files) : '';
    files.set(given ?? 0, textFile(`${text}\n`));
    return;
  }
  if (item.type === 'HereDoc') {
    const { body, delimiter } = item;
    const text = body.parts && !delimiter?.quoted ? yield* expandQuoted(sh, body.parts, files) : body.text;
    const unescaped =
      body.parts || delimiter?.quoted ? text : text.replace(/\\([\\$`]|\n)/g, (_, c: string) => (c === '\n' ? '' : c));
    files.set(given ?? 0, textFile(item.operator === '<<-' ? unescaped.replace(/^\t+/gm, '') : unescaped));
    return;
  }
  const target = item.target ? yield* expandText(sh, item.target, files) : '';
  const { operator } = item;
  if (operator === '>&' || operator === '<&') {
    const fd = given ?? (operator === '>&' ? 1 : 0);
    if (target === '-') files.delete(fd);
    else if (/^\d+$/.test(target)) {
      const file = files.get(Number(target));
      if (!file) throw new ShellError(`${target}: Bad file descriptor`);
      files.set(fd, file);
    } else if (operator === '>&' && given === undefined) yield* both(sh, target, 'w', files, opened);
    else throw new ShellError(`${target}: ambiguous redirect`);
    return;
  }
  if (operator === '&>' || operator === '&>>')
    return yield* both(sh, target, operator === '&>' ? 'w' : 'a', files, opened);
  const mode = operator === '<' ? 'r' : operator === '<>' ? 'rw' : operator === '>>' ? 'a' : 'w';
  if (operator === '>' && sh.options.has('noclobber') && unary(sh, files, '-f', target))
    throw new ShellError(`${target}: cannot overwrite existing file`);
  const file = yield* openTarget(sh, target, mode);
  opened.push(file);
  files.set(given ?? (operator.startsWith('<') ? 0 : 1), file);
}

function* both(sh: Shell, target: string, mode: 'w' | 'a', files: Map<number, OpenFile>, opened: OpenFile[]): Co<void> {
  const file = yield* openTarget(sh, target, mode);
  opened.push(file);
  files.set(1, file);
  files.set(2, file);
}

/** A here-document: an open file that holds a text. */
function textFile(text: string): OpenFile {
  const state = { at: 0 };
  const file: OpenFile = {
    kind: 'pipe',
    terminal: undefined,
    *read(max = 65_536): Co<string> {
      const piece = text.slice(state.at, state.at + max);
      state.at += piece.length;
      return piece;
    },
    *write(): Co<void> {
      throw new Errno('EBADF');
    },
    dup: () => file,
    close: () => undefined,
  };
  return file;
}
