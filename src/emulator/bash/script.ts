import { parse } from 'unbash';
import { superviseChild } from '../host/index.ts';
import { PROGRAM_TEXT } from '../host/files/inode.ts';
import type { Co } from '../sim/index.ts';
import { evaluate } from './evaluate.ts';
import { complain, readLine, write } from './io.ts';
import type { Io, Shell } from './state.ts';
import { explain, malformed } from './syntax.ts';

/** Whether a text was read from a program, or from its copy in an exported container. */
export const isProgram = (text: string): boolean => text.startsWith(PROGRAM_TEXT) || text.startsWith('\u007fELF');

/**
 * Runs a program in place of a script: `sh /docker-entrypoint.sh` does so, because the start scripts of images are
 * programs here.
 */
function* runProgram(sh: Shell, path: string, io: Io): Co<number> {
  if (/\.sh$|entrypoint/.test(path)) {
    const argv = [path.includes('/') ? path : `./${path}`, ...sh.args];
    return yield* superviseChild(sh.self, sh.self.spawn({ argv }));
  }
  yield* write(io, 2, `${path}: ${path}: cannot execute binary file\n`);
  return 126;
}

/** Runs a script. Commands before the line of a syntax error still run. */
export function* runScript(sh: Shell, text: string, where: string, io: Io): Co<number> {
  if (isProgram(text)) return yield* runProgram(sh, where, io);
  const script = sh.self.host.memos.read(parse, text);
  const error = malformed(text, script, sh.flavour);
  sh.source = text;
  if (!error || (error.incomplete && !script.errors)) return yield* evaluate(sh, script.commands, io);
  // If the text ends too early, its last statement is the broken one, however many lines it has.
  const start = error.incomplete ? Math.min(error.pos, script.commands.at(-1)?.pos ?? 0) : error.pos;
  const line = text.lastIndexOf('\n', start - 1);
  const before = script.commands.filter((statement) => statement.end <= line);
  if (before.length > 0) yield* evaluate(sh, before, io);
  yield* write(io, 2, explain(text, error, where, sh.flavour));
  return 2;
}

/**
 * Runs commands from standard input. Each runs as soon as it is complete, so that it can read the following lines
 * itself.
 */
export function* runInput(sh: Shell, io: Io): Co<number> {
  const input = io.get(0);
  let text = '';
  let next = 1;
  while (input) {
    const line = yield* readLine(input);
    if (line.ended && line.text === '' && text === '') return sh.status;
    text += line.text + (line.ended ? '' : '\n');
    const script = parse(text);
    const error = malformed(text, script, sh.flavour);
    if (error?.incomplete && !line.ended) continue;
    sh.firstLine = next;
    next += text.split('\n').length - 1;
    sh.source = text;
    if (error && script.errors) {
      yield* write(io, 2, explain(text, error, sh.name, sh.flavour));
      return 2;
    }
    yield* evaluate(sh, script.commands, io);
    text = '';
    if (line.ended) return sh.status;
  }
  yield* complain(sh, io, 'standard input is closed');
  return 1;
}
