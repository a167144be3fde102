import { limitOf } from '../../host/process/limits.ts';
import { load, type Co } from '../../sim/index.ts';
import { matches } from '../../text/pattern.ts';
import { shellQuote } from '../../text/quote.ts';
import { notEmulated, ShellError } from '../flow.ts';
import { complain, write } from '../io.ts';
import type { Io, Shell } from '../state.ts';
import { readFlags } from './flags.ts';
import { builtinOf, type Builtin } from './table.ts';

const texts = () => import('./synopses.ts');

const keywords = new Set(
  'if then else elif fi case esac for select while until do done in function time { } ! [[ ]] coproc'.split(' '),
);

type Kind = 'alias' | 'keyword' | 'function' | 'builtin' | 'file';

/** The kind of a command name, with its path or the alias's text. */
function classify(sh: Shell, name: string): [Kind, string] | undefined {
  const alias = sh.aliases.get(name);
  if (alias !== undefined) return ['alias', alias];
  if (keywords.has(name)) return ['keyword', name];
  if (sh.functions.has(name)) return ['function', name];
  if (builtinOf(sh, name) || name === 'exec') return ['builtin', name];
  return fileNamed(sh, name);
}

function fileNamed(sh: Shell, name: string): [Kind, string] | undefined {
  try {
    const path = sh.self.which(name);
    return path === undefined ? undefined : ['file', path];
  } catch {
    return undefined;
  }
}

function describe(name: string, kind: Kind, detail: string): string {
  if (kind === 'alias') return `${name} is aliased to \`${detail}'`;
  if (kind === 'keyword') return `${name} is a shell keyword`;
  if (kind === 'function') return `${name} is a function`;
  if (kind === 'builtin') return `${name} is a shell builtin`;
  return `${name} is ${detail}`;
}

/** @param mode an option of `type`, or `-vcommand` and `-Vcommand` for those of `command` */
export function* lookUp(sh: Shell, mode: string, names: readonly string[], io: Io): Co<number> {
  let status = 0;
  for (const name of names) {
    const found = mode === '-P' ? fileNamed(sh, name) : classify(sh, name);
    if (!found) {
      status = sh.flavour === 'bash' ? 1 : 127;
      if (mode === '' && sh.flavour !== 'bash') yield* write(io, 1, `${name}: not found\n`);
      else if (mode === '' || mode === '-Vcommand' || mode === '-a')
        yield* complain(sh, io, `${mode === '-Vcommand' ? 'command' : 'type'}: ${name}: not found`);
      continue;
    }
    const [kind, detail] = found;
    if (mode === '-t') yield* write(io, 1, `${kind}\n`);
    else if (mode === '-p' || mode === '-P') yield* write(io, 1, kind === 'file' ? `${detail}\n` : '');
    else if (mode === '-vcommand')
      yield* write(io, 1, kind === 'alias' ? `alias ${name}=${shellQuote(detail, true)}\n` : `${detail}\n`);
    else yield* write(io, 1, `${describe(name, kind, detail)}\n`);
    if (kind === 'function' && (mode === '' || mode === '-a' || mode === '-Vcommand')) {
      const fn = sh.functions.get(name);
      if (fn) yield* write(io, 1, `${name} () \n${fn.source.slice(fn.body.pos, fn.body.end)}\n`);
    }
    const file = mode === '-a' && kind !== 'file' && fileNamed(sh, name);
    if (file) yield* write(io, 1, `${describe(name, ...file)}\n`);
  }
  return status;
}

/** By option of ulimit: the limit's name, and the size of the displayed unit. */
const limits: Readonly<Record<string, readonly [name: string, unit?: number]>> = {
  n: ['nofile'],
  u: ['nproc'],
  p: ['nproc'],
  s: ['stack', 1024],
  l: ['memlock', 1024],
  q: ['msgqueue'],
  c: ['core', 512],
  f: ['fsize', 512],
  d: ['data', 1024],
  t: ['cpu'],
  i: ['sigpending'],
};

export const information: Readonly<Record<string, Builtin>> = {
  *type(sh, args, io) {
    const { flags, operands } = yield* readFlags('type', args, 'tPpa');
    const letter = ['t', 'P', 'p', 'a'].find((each) => flags.has(each));
    return yield* lookUp(sh, letter ? `-${letter}` : '', operands, io);
  },
  *alias(sh, words, io) {
    const { flags, operands: args } = yield* readFlags('alias', words, 'p');
    const show = (name: string): string => `alias ${name}=${shellQuote(sh.aliases.get(name) ?? '', true)}\n`;
    if (args.length === 0 || flags.has('p'))
      for (const name of [...sh.aliases.keys()].sort()) yield* write(io, 1, show(name));
    let status = 0;
    for (const word of args) {
      const at = word.indexOf('=');
      if (at > 0) sh.aliases.set(word.slice(0, at), word.slice(at + 1));
      else if (sh.aliases.has(word)) yield* write(io, 1, show(word));
      else {
        yield* complain(sh, io, `alias: ${word}: not found`);
        status = 1;
      }
    }
    return status;
  },
  *unalias(sh, args, io) {
    const { flags, operands } = yield* readFlags('unalias', args, 'a');
    if (flags.has('a')) sh.aliases.clear();
    let status = 0;
    for (const name of operands)
      if (!sh.aliases.delete(name)) {
        yield* complain(sh, io, `unalias: ${name}: not found`);
        status = 1;
      }
    return status;
  },
  *help(sh, args, io) {
    const { listing, synopses } = yield* load(texts);
    // Only synopses are printed anyway.
    const names = (yield* readFlags('help', args, '', 's')).operands;
    if (names.length === 0) yield* write(io, 1, listing());
    let status = 0;
    for (const name of names) {
      const found = [...synopses].filter(([each]) => each === name || matches(name, each));
      const begun = found.length > 0 ? found : [...synopses].filter(([each]) => each.startsWith(name));
      for (const [each, text] of begun) yield* write(io, 1, `${each}: ${text}\n`);
      if (begun.length > 0) continue;
      status = 1;
      const more = `Try \`help help' or \`man -k ${name}' or \`info ${name}'.`;
      yield* complain(sh, io, `help: no help topics match \`${name}'.  ${more}`);
    }
    return status;
  },
  *hash(sh, args, io) {
    // No path is remembered, so there is none to forget.
    const missing = (yield* readFlags('hash', args, '', 'r')).operands.find((name) => !classify(sh, name));
    if (missing !== undefined) throw new ShellError(`${missing}: not found`);
    if (args.length === 0) yield* write(io, 1, 'hash: hash table empty\n');
    return 0;
  },
  *umask({ self }, args, io) {
    const [mode] = (yield* readFlags('umask', args, '')).operands;
    if (mode === undefined) yield* write(io, 1, `${self.umask.toString(8).padStart(4, '0')}\n`);
    else if (/^[0-7]+$/.test(mode)) self.umask = parseInt(mode, 8);
    else throw /^\d/.test(mode) ? new ShellError(`${mode}: octal number out of range`) : notEmulated('a symbolic mode');
    return 0;
  },
  *ulimit({ self }, args, io) {
    const {
      flags,
      operands: [word],
    } = yield* readFlags('ulimit', args, `HS${Object.keys(limits).join('')}`);
    const [letter = 'f', other] = Object.keys(limits).filter((each) => flags.has(each));
    if (other !== undefined) throw notEmulated('naming several limits');
    const [name, unit = 1] = limits[letter]!;
    const amount = (text: string): number => (text === 'unlimited' ? -1 : Number(text) * unit);
    const [soft, hard] = limitOf(self, name);
    if (word === undefined) {
      const limit = flags.has('H') ? hard : soft;
      yield* write(io, 1, `${limit < 0 ? 'unlimited' : Math.floor(limit / unit)}\n`);
      return 0;
    }
    const wanted = word === 'hard' ? hard : word === 'soft' ? soft : amount(word);
    if (Number.isNaN(wanted)) throw new ShellError(`${word}: invalid number`);
    const both = flags.has('H') === flags.has('S');
    self.limits = {
      ...self.limits,
      [name]: [both || flags.has('S') ? wanted : soft, both || flags.has('H') ? wanted : hard],
    };
    return 0;
  },
  *times(_sh, _args, io) {
    yield* write(io, 1, '0m0.004s 0m0.004s\n0m0.000s 0m0.000s\n');
    return 0;
  },
};
