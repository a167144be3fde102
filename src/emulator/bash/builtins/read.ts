import type { OpenFile } from '../../host/index.ts';
import { second, type Co } from '../../sim/index.ts';
import { readLine, write } from '../io.ts';
import type { Shell } from '../state.ts';
import { readFlags } from './flags.ts';
import type { Builtin } from './table.ts';

interface Wanted {
  raw: boolean;
  silent: boolean;
  prompt: string;
  stop: string;
  limit: number;
  timeout: number | undefined;
  fd: number;
  array: string | undefined;
  names: string[];
}

function* parse(args: readonly string[]): Co<Wanted> {
  // The terminal always lets a line be edited.
  const { flags, operands } = yield* readFlags('read', args, 'rsp:d:n:N:t:a:u:', 'e');
  return {
    raw: flags.has('r'),
    silent: flags.has('s'),
    prompt: flags.get('p') ?? '',
    stop: flags.has('N') ? '' : (flags.get('d') ?? '\n').charAt(0) || '\0',
    limit: Number(flags.get('N') ?? flags.get('n') ?? Infinity),
    timeout: flags.has('t') ? Number(flags.get('t')) : undefined,
    fd: Number(flags.get('u') ?? 0),
    array: flags.get('a'),
    names: operands,
  };
}

/** `read`: reads a line into variables. Status 1 at the end of input, 142 after the timeout of `-t`. */
export const read: Builtin = function* (sh, args, io) {
  const wanted = yield* parse(args);
  const input = io.get(wanted.fd);
  if (!input) return 1;
  const { terminal } = input;
  if (wanted.prompt && terminal) yield* write(io, 2, wanted.prompt);
  if (terminal && wanted.silent) terminal.echo = false;
  if (terminal && wanted.limit < Infinity) terminal.mode = 'raw';
  let line: { text: string; ended: boolean } | undefined;
  try {
    line = yield* timed(sh, input, wanted);
  } finally {
    if (terminal) [terminal.echo, terminal.mode] = [true, 'cooked'];
  }
  if (!line) return 142;
  assignFields(sh, wanted, line.text);
  return Number(line.ended);
};

function* logicalLine(input: OpenFile, wanted: Wanted): Co<{ text: string; ended: boolean }> {
  let text = '';
  for (;;) {
    const line = yield* readLine(input, wanted.stop, wanted.limit);
    const continues = !wanted.raw && /(^|[^\\])(\\\\)*\\$/.test(line.text) && !line.ended;
    if (!continues) return { text: text + line.text, ended: line.ended };
    text += line.text.slice(0, -1);
  }
}

/** Reads in a child process if there is a timeout, because only processes can be stopped from outside. */
function* timed(sh: Shell, input: OpenFile, wanted: Wanted): Co<{ text: string; ended: boolean } | undefined> {
  if (wanted.timeout === undefined) return yield* logicalLine(input, wanted);
  let line: { text: string; ended: boolean } | undefined;
  const child = sh.self.spawn({
    argv: sh.self.argv,
    *program() {
      line = yield* logicalLine(input, wanted);
      return 0;
    },
  });
  const cancel = sh.self.clock.after(wanted.timeout * second, () => !child.exit && sh.self.kill(child.pid, 'SIGKILL'));
  yield* sh.self.wait(child);
  cancel();
  return line;
}

function assignFields(sh: Shell, wanted: Wanted, line: string): void {
  const ifs = sh.vars.get('IFS') ?? ' \t\n';
  const names = wanted.names.length > 0 ? wanted.names : ['REPLY'];
  if (wanted.array !== undefined) {
    sh.vars.setArray(
      wanted.array,
      splitLine(line, ifs, Infinity, wanted.raw).map((word, i) => [String(i), word]),
    );
    return;
  }
  if (wanted.names.length === 0) sh.vars.set('REPLY', unescape(line, wanted.raw));
  else {
    const words = splitLine(line, ifs, names.length, wanted.raw);
    names.forEach((name, i) => sh.vars.set(name, words[i] ?? ''));
  }
}

const unescape = (text: string, raw: boolean): string => (raw ? text : text.replace(/\\(.)/gs, '$1'));

/** Splits a line at IFS into at most `limit` words; the last one gets the rest. */
function splitLine(line: string, ifs: string, limit: number, raw: boolean): string[] {
  const blanks = [...ifs].filter((c) => /\s/.test(c)).join('');
  const words: string[] = [];
  let i = 0;
  const skip = (): void => {
    while (i < line.length && blanks.includes(line.charAt(i))) i++;
  };
  skip();
  while (i < line.length) {
    if (words.length === limit - 1) {
      let rest = line.slice(i);
      while (rest && blanks.includes(rest.charAt(rest.length - 1))) rest = rest.slice(0, -1);
      words.push(unescape(rest, raw));
      return words;
    }
    let word = '';
    while (i < line.length && !ifs.includes(line.charAt(i))) {
      if (line.charAt(i) === '\\' && !raw) i++;
      word += line.charAt(i++);
    }
    words.push(word);
    skip();
    if (i < line.length && ifs.includes(line.charAt(i)) && !blanks.includes(line.charAt(i))) {
      i++;
      skip();
    }
  }
  return words;
}

/** `mapfile [-t] [ARRAY]`: reads lines into an array; `-t` removes the newlines. */
export const mapfile: Builtin = function* (sh, args, io) {
  const { flags, operands } = yield* readFlags('mapfile', args, 't');
  const [trim, name = 'MAPFILE'] = [flags.has('t'), operands[0]];
  const input = io.get(0);
  const text = input ? yield* sh.self.readAll(input) : '';
  const lines = text.match(/[^\n]*\n|[^\n]+$/g) ?? [];
  sh.vars.declare(name, false);
  sh.vars.setArray(
    name,
    lines.map((line, n) => [String(n), trim ? line.replace(/\n$/, '') : line]),
  );
  return 0;
};
