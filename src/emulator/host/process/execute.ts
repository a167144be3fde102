import type { Files } from '../files/files.ts';
import { Errno } from '../errno.ts';
import type { Program, User } from '../types.ts';

/** The process that looks for a program: its files, user and PATH. */
export interface Caller {
  readonly files: Files;
  readonly user: User;
  readonly path: string | undefined;
  /** Makes a path absolute. */
  resolve: (path: string) => string;
}

const DEFAULT_PATH = '/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin';
const MAX_INTERPRETERS = 4;

/**
 * Whether a user may access a file (r 4, w 2, x 1) as in access(2). Root may execute a file that any user may execute.
 */
export function permits(node: { mode: number; uid: number; gid: number }, user: User, bits: number): boolean {
  if (user.uid === 0) return bits !== 1 || (node.mode & 0o111) !== 0;
  const shift = user.uid === node.uid ? 6 : user.gid === node.gid ? 3 : 0;
  return ((node.mode >> shift) & bits) === bits;
}

function executable(path: string, caller: Caller): boolean {
  const node = caller.files.node(path);
  return (node.kind === 'file' || node.kind === 'program') && permits(node, caller.user, 1);
}

/** The path of a command; a plain name is searched for in PATH. Undefined: not found. Throws EACCES when not executable. */
export function which(name: string, caller: Caller): string | undefined {
  const direct = name.includes('/');
  const places = direct ? [''] : (caller.path ?? DEFAULT_PATH).split(':').map((place) => `${place || '.'}/`);
  for (const place of places) {
    const path = caller.resolve(place + name);
    if (!caller.files.exists(path)) continue;
    if (executable(path, caller)) return place + name;
    if (direct) throw new Errno('EACCES');
  }
  return undefined;
}

/** Finds the program that execve would run, through `#!` lines too. Throws ENOENT, EACCES, ENOEXEC, ELOOP. */
export function findProgram(argv: readonly string[], caller: Caller): { program: Program; argv: readonly string[] } {
  let words = argv;
  for (let depth = 0; depth < MAX_INTERPRETERS; depth++) {
    const [name = '', ...rest] = words;
    const found = which(name, caller);
    if (found === undefined) throw new Errno('ENOENT');
    const node = caller.files.node(caller.resolve(found));
    if (node.kind === 'program') return { program: node.program, argv: words };
    const [, interpreter, argument] =
      /^#![ \t]*(\S+)(?:[ \t]+([^\n]*\S))?/.exec(node.kind === 'file' ? node.content : '') ?? [];
    if (interpreter === undefined) throw new Errno('ENOEXEC');
    words = [interpreter, ...(argument === undefined ? [] : [argument]), found, ...rest];
    // env replaces itself with the interpreter, which renames the process.
    if (!interpreter.endsWith('/env')) Object.assign(words, { script: argv[0] });
  }
  throw new Errno('ELOOP');
}
