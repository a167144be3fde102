import { Errno, type Process, type Program } from '../../host/index.ts';
import { load, type Co } from '../../sim/index.ts';
import { errorSubject, isBusybox } from './busybox.ts';
import { busyboxError } from './busybox-usage.ts';
import { Exit, Failure, NotEmulated } from './failure.ts';
import type { Manner } from './undeclared.ts';

export { Exit, Failure, NotEmulated };

const undeclared = () => import('./undeclared.ts');

type FirstName<Entry> = Entry extends `${infer Name}|${string}`
  ? Name
  : Entry extends `${infer Name}=${string}`
    ? Name
    : Entry;

/** The names by which a program asks for the options in a declaration. */
export type Declared<Text extends string, Found = never> = Text extends `${infer Line}\n${infer Rest}`
  ? Declared<Rest, Found | Declared<Line>>
  : Text extends `${infer Entry} ${infer Rest}`
    ? Declared<Rest, Found | FirstName<Entry>>
    : Exclude<Found | FirstName<Text>, ''>;

/** A parsed command line. Each option goes by the first of its names. */
export interface Options<Name extends string = string> {
  /** Whether an option was given. */
  readonly has: (name: Name) => boolean;
  /** An option's last value, which is empty if it was given without one. */
  readonly value: (name: Name) => string | undefined;
  /** All values of a repeated option. */
  readonly values: (name: Name) => readonly string[];
  /** Which of several options that override each other came last. */
  readonly last: <Among extends Name>(...names: Among[]) => Among | undefined;
  readonly operands: string[];
}

interface Syntax extends Manner {
  /** Options that are accepted because they can't make a difference here. Give the reason in a comment. */
  readonly inert?: string;
  /** The first names of declared options that BusyBox's version of the program lacks. */
  readonly notInBusybox?: string;
  /** The words to read. By default, all of the process's arguments. */
  readonly args?: readonly string[];
  /** Whether options end at the first operand, as for programs that run a command. */
  readonly stop?: boolean;
  /** Whether long options have a single dash, as in `openssl req -new`. Letters then can't be combined. */
  readonly singleDash?: boolean;
}

const nameOf = (self: Process): string => self.argv[0]?.split('/').pop() ?? '';

/**
 * Reads a command line like getopt_long(3). An undeclared option ends the program: it's refused if the real program has
 * it, and called invalid if not. `--help` and `--version` are answered here, unless they're declared.
 *
 * @param implemented options separated by white space, each with its names joined by `|`. One that needs a value ends
 * with `=`, and one that may have a value attached ends with `=?`: `s|summarize d|max-depth= color=?`
 */
export function* readOptions<Text extends string>(
  self: Process,
  implemented: Text,
  syntax: Syntax = {},
): Co<Options<Declared<Text>>> {
  const { args = self.argv.slice(1), command = nameOf(self), singleDash } = syntax;
  const given: (readonly [name: string, value: string])[] = [];
  const operands: string[] = [];
  const misuse = (text: string): Failure =>
    new Failure(`${text}\nTry '${command} --help' for more information.`, syntax.status);
  let declared: Table | undefined;
  let next = 0;
  while (next < args.length) {
    let word = args[next++]!;
    if (word === '--') break;
    if (word.length < 2 || !word.startsWith('-')) {
      operands.push(word);
      if (syntax.stop) break;
      continue;
    }
    declared ??= declarations(self, implemented, syntax);
    const isLong = singleDash === true || word.startsWith('--');
    if (singleDash && word !== '--help') word = word.replace(/^--/, '-');
    while (word !== '-') {
      const typed = isLong ? word.split('=', 1)[0]! : word.slice(0, 2);
      const rest = word.slice(typed.length);
      const option = declared.has(typed) ? typed : yield* undeclaredOption(self, typed, [...declared.keys()], syntax);
      const { name, value: takes } = declared.get(option)!;
      let value: string | undefined = '';
      if (takes === 'none') {
        if (isLong && rest) throw misuse(`option '${option}' doesn't allow an argument`);
      } else if (rest) value = isLong ? rest.slice(1) : rest;
      else if (takes === 'required') value = args[next++];
      if (value === undefined)
        throw misuse(
          isLong ? `option '${option}' requires an argument` : `option requires an argument -- '${option.slice(1)}'`,
        );
      given.push([name, value]);
      word = takes === 'none' ? `-${rest}` : '-';
    }
  }
  return {
    has: (name) => given.some(([each]) => each === name),
    value: (name) => given.findLast(([each]) => each === name)?.[1],
    values: (name) => given.filter(([each]) => each === name).map(([, value]) => value),
    last: (...names) => given.flatMap(([each]) => names.filter((name) => name === each)).at(-1),
    operands: operands.concat(args.slice(next)),
  };
}

/** A program's options, by the ways to write them. */
function declarations(self: Process, implemented: string, { inert = '', notInBusybox, singleDash }: Syntax): Table {
  const lacking = notInBusybox !== undefined && isBusybox(self) ? notInBusybox : '';
  return self.host.memos.read(tableOf, `${singleDash ? '-' : '--'}\0${lacking}\0${implemented} ${inert}`);
}

interface Declaration {
  readonly name: string;
  readonly value: 'none' | 'optional' | 'required';
}

type Table = ReadonlyMap<string, Declaration>;

/** @param text the dashes of long options, the options to leave out and the declarations, separated by NUL */
function tableOf(text: string): Table {
  const [dashes = '', left = '', entries = ''] = text.split('\0');
  const lacking = left.split(' ');
  const declared = new Map<string, Declaration>();
  for (const entry of entries.match(/\S+/g) ?? []) {
    const [list = '', mark] = entry.split('=');
    const names = list.split('|');
    const option = { name: names[0]!, value: mark === undefined ? 'none' : mark ? 'optional' : 'required' } as const;
    if (lacking.includes(option.name)) continue;
    for (const name of names) declared.set((name.length === 1 ? '-' : dashes) + name, option);
  }
  return declared;
}

/**
 * For a parser of its own that has met an unknown option. Returns the declared option that it abbreviates, or else ends
 * the program as `readOptions` does. Options are written with their dashes here.
 */
export function* undeclaredOption(
  self: Process,
  option: string,
  declared: readonly string[],
  manner: Manner = {},
): Co<string> {
  return (yield* load(undeclared)).resolve(self, option, declared, { command: nameOf(self), ...manner });
}

/**
 * Checks a subcommand or an option's value, and returns it if it's implemented.
 *
 * @param what the text before the word in a refusal: `--sort=`, `the command `
 * @param real the other words that the real program accepts, separated by white space, and its error for any others.
 * Without this, all other words are refused.
 */
export function oneOf<const Word extends string>(
  word: string,
  implemented: readonly Word[],
  what: string,
  real?: { readonly others: string; readonly invalid: Error },
): Word {
  const found = implemented.find((each) => each === word);
  if (found !== undefined) return found;
  throw real && !real.others.split(/\s+/).includes(word) ? real.invalid : new NotEmulated(what + word);
}

/**
 * Creates a program from its body: a Failure or a failed system call is printed as `name: message` and sets the exit
 * status.
 * @param tells the text before the reason of a failed system call: `cannot statx 'x'`
 */
export function program(body: (self: Process, name: string) => Co<number>, tells?: (path: string) => string): Program {
  return function* (self) {
    const name = nameOf(self);
    try {
      return yield* body(self, name);
    } catch (error) {
      if (error instanceof Errno && error.code !== 'EPIPE') {
        const path = self.argv.slice(1).findLast((word) => !word.startsWith('-')) ?? '';
        // Programs that create files name the file in their errors; others only write their output.
        const subject =
          error.code === 'ENOSPC' && !tells ? 'write error' : errorSubject(self, name, path, tells?.(path) ?? path);
        yield* self.printError(`${name}: ${subject}: ${error.message}\n`);
        return 1;
      }
      if (!(error instanceof Failure)) throw error;
      if (error instanceof Exit) {
        yield* error.status === 0 ? self.print(error.message) : self.printError(error.message);
        return error.status;
      }
      if (error instanceof NotEmulated || !isBusybox(self)) {
        yield* self.printError(`${name}: ${error.message}\n`);
        return error.status;
      }
      const { text, usage: misused } = busyboxError(name, error.message);
      yield* self.printError(text);
      return misused ? 1 : error.status;
    }
  };
}
