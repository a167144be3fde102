import { isOneOf, parseDocker, type DockerCommand } from './docker.ts';
import { simpleCommands, valuesOf } from './simple-commands.ts';
import { tokenize, type Token } from './tokens.ts';

/* Finds the programs that a command line runs. */

export interface Invocation {
  /** Without `sudo`, variables and the like before it, and without a folder such as `/usr/bin`. Empty if there is none. */
  readonly program: string;
  readonly args: readonly string[];
  /** The files that its output is redirected to. */
  readonly writes: readonly string[];
  /** Only for `docker` and `docker-compose`. */
  readonly docker: DockerCommand | undefined;
  /** 0 for the line's own commands, and more for those within them, as in `$(…)`, `ssh HOST …` or `docker exec`. */
  readonly depth: number;
}

/** Words that stand before a command, each with its options that take a value. */
const prefixes = new Map<string, RegExp | undefined>([
  ...'! { do elif else if then until while busybox command exec nohup time'
    .split(' ')
    .map((word) => [word, undefined] as const),
  ['env', /^-u$/],
  ['nsenter', /^(-t|--target)$/],
  ['sudo', /^-[ug]$/],
  ['timeout', /^-[sk]$/],
  ['xargs', /^-[ILnPd]$/],
]);

/** How deep commands within commands are followed. */
const maxDepth = 6;

/** The words from the first one that is neither an option nor an option's value. */
export function afterOptions(words: readonly string[], takesValue?: RegExp): readonly string[] {
  let index = 0;
  while (words[index]?.startsWith('-')) index += takesValue?.test(words[index]!) ? 2 : 1;
  return words.slice(index);
}

/** What the words of a simple command run. */
export function invocationOf(words: readonly string[]): Pick<Invocation, 'program' | 'args' | 'docker'> {
  let [program, args] = ['', words];
  do {
    if (prefixes.has(program)) args = afterOptions(args, prefixes.get(program)).slice(program === 'timeout' ? 1 : 0);
    [program, args] = [args[0]?.replace(/^\/.*bin\//, '') ?? '', args.slice(1)];
  } while (prefixes.has(program) || /^\w+=/.test(program));
  const dockerArgs = program === 'docker-compose' ? ['compose', ...args] : program === 'docker' && args;
  return { program, args, docker: dockerArgs ? parseDocker(dockerArgs) : undefined };
}

/** The command line that a program passes to a shell, here or on another host. */
export function lineRunBy({ program, args }: Pick<Invocation, 'program' | 'args'>): string | undefined {
  if (program === 'watch' || program === 'eval') return afterOptions(args, /^(-n|--interval)$/).join(' ');
  if (/^(ba|da|a)?sh$/.test(program))
    return args.some((arg) => /^-\w*c$/.test(arg)) ? afterOptions(args)[0] : undefined;
  const isMachineTool = /^((docker-machine|vagrant) ssh|multipass exec)$/.test(`${program} ${args[0]}`);
  if (program !== 'ssh' && !isMachineTool) return undefined;
  const withValue = /^-[FJilop]$/;
  return afterOptions(afterOptions(args.slice(isMachineTool ? 1 : 0), withValue).slice(1), withValue).join(' ');
}

/** Each of the commands within this one gets its `input`, so that `ssh HOST bash <<EOF` finds the script. */
function ofWords(words: readonly string[], writes: readonly string[], depth: number, input = ''): Invocation[] {
  if (depth > maxDepth) return [];
  const own = { ...invocationOf(words), writes, depth };
  const { name = '', process = [] } = own.docker ?? {};
  if (/(run|exec)$/.test(name) && process.length > 0) return [own, ...ofWords(process, [], depth + 1, input)];
  const line = lineRunBy(own);
  const script = /^(ssh|(ba|da|a)?sh)$/.test(own.program) ? input : '';
  return [own, ...(line ? ofTokens(tokenize(line), depth + 1, input) : ofTokens(tokenize(script), depth + 1))];
}

const ofTokens = (tokens: Iterable<Token>, depth: number, outerInput?: string): Invocation[] =>
  simpleCommands(depth > maxDepth ? [] : tokens).flatMap(({ words, writes, substitutions, input = outerInput }) => [
    ...ofWords(valuesOf(words), writes, depth, input),
    ...substitutions.flatMap((each) => ofTokens(each, depth + 1)),
  ]);

/** Every program that a line runs, each followed by those within it. */
export const invocationsIn = (line: string): Invocation[] => ofTokens(tokenize(line), 0);

/**
 * The `docker` commands anywhere in a line, beginning with the outermost. Those that only ask for help don't count.
 * @param names of commands or groups, as `DockerCommand` spells them. Without any, all commands are returned
 */
export const dockerCommandsIn = (line: string, ...names: readonly string[]): DockerCommand[] =>
  invocationsIn(line)
    .sort((a, b) => a.depth - b.depth)
    .flatMap(({ docker }) => (docker && !docker.has('--help') && isOneOf(docker, names) ? docker : []));

/** Whether a line runs one of some `docker` commands, or any. */
export const runsDocker = (line: string, ...names: readonly string[]): boolean =>
  dockerCommandsIn(line, ...names).length > 0;

/** The `docker` command that a line begins with, if it has one of some names or none are given. */
export function leadingDocker(line: string, ...names: readonly string[]): DockerCommand | undefined {
  const docker = invocationsIn(line)[0]?.docker;
  return docker && isOneOf(docker, names) ? docker : undefined;
}

/** The program that a line begins with. */
export const programOf = (line: string): string => invocationsIn(line)[0]?.program ?? '';
