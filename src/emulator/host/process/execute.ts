import type { Files } from '../files/files.ts';
import { Errno, type ErrnoCode } from '../errno.ts';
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

export const isInGroup = (user: User, gid: number): boolean => user.gid === gid || user.groups?.includes(gid) === true;

/**
 * Whether a user may access a file (r 4, w 2, x 1) as in access(2). Root may execute a file that any user may execute.
 */
export function permits(node: { mode: number; uid: number; gid: number }, user: User, bits: number): boolean {
  if (user.uid === 0) return bits !== 1 || (node.mode & 0o111) !== 0;
  const shift = user.uid === node.uid ? 6 : isInGroup(user, node.gid) ? 3 : 0;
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

/** A program, with the arguments that it gets. */
export interface Executable {
  readonly program: Program;
  readonly argv: readonly string[];
}

/** The file exists and is executable, but the kernel can't run it. */
export class ScriptError extends Errno {
  readonly path: string;
  /** What its `#!` line names; undefined if it has none. */
  readonly interpreter: string | undefined;

  constructor(code: ErrnoCode, path: string, interpreter?: string) {
    super(code);
    this.path = path;
    this.interpreter = interpreter;
  }
}

/** Only spaces and tabs separate words here, so a Windows line ending becomes part of the last one. */
const shebang = /^#![ \t]*([^ \t\n]+)(?:[ \t]+([^\n]*[^ \t\n]))?/;

/**
 * Finds the program that execve would run, through `#!` lines too.
 * @throws Errno ENOENT or EACCES for the command itself, and ScriptError if its interpreter is the problem
 */
export function findProgram(argv: readonly string[], caller: Caller): Executable {
  const command = which(argv[0] ?? '', caller);
  if (command === undefined) throw new Errno('ENOENT');
  let [path, words] = [command, argv];
  for (let depth = 0; depth < MAX_INTERPRETERS; depth++) {
    const node = caller.files.node(caller.resolve(path));
    if (node.kind === 'program') return { program: node.program, argv: words };
    const [, interpreter, argument] = shebang.exec(node.kind === 'file' ? node.content : '') ?? [];
    if (interpreter === undefined) throw new ScriptError('ENOEXEC', command);
    // The kernel doesn't search PATH.
    if (!caller.files.exists(caller.resolve(interpreter))) throw new ScriptError('ENOENT', command, interpreter);
    if (!executable(caller.resolve(interpreter), caller)) throw new ScriptError('EACCES', command, interpreter);
    words = [interpreter, ...(argument === undefined ? [] : [argument]), path, ...words.slice(1)];
    // env replaces itself with the interpreter, which renames the process.
    if (!interpreter.endsWith('/env')) Object.assign(words, { script: argv[0] });
    path = interpreter;
  }
  throw new ScriptError('ELOOP', command, path);
}
