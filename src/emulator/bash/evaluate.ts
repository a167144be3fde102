import {
  parse,
  type AndOr,
  type Assignment,
  type Command,
  type CommandArgument,
  type CommandNode,
  type Pipeline,
  type PipelineNode,
  type Statement,
} from 'unbash';
import { Errno, ScriptError, type OpenFile, type Process, type Signal } from '../host/index.ts';
import type { Co } from '../sim/index.ts';
import { printable } from '../text/quote.ts';
import { assign, assignDeclared } from './assign.ts';
import { readFlags } from './builtins/flags.ts';
import { builtinOf, builtins, declarers } from './builtins/table.ts';
import { compound, tested } from './compound.ts';
import { builtinError } from './dialect.ts';
import { append, expandWords } from './expand.ts';
import { Exit, Return, ShellError } from './flow.ts';
import { runInForeground } from './foreground.ts';
import { isDirectory } from './glob.ts';
import { complain } from './io.ts';
import { addJob } from './jobs.ts';
import { fork, forwardSignal, runPending, runTrap } from './process.ts';
import { redirect } from './redirect.ts';
import type { Io, Shell } from './state.ts';
import { trace } from './xtrace.ts';

/** Computing time of one step of the evaluator, microseconds. */
const STEP = 20;

/** The most nested commands. The JavaScript stack allows more, so the limit is the same on every computer. */
const MAX_DEPTH = 200;

/** Whether the ERR trap and `$BASH_COMMAND` see a command itself, rather than the commands inside it. */
const isUnit = (node: PipelineNode): boolean =>
  node.type === 'Redirected' ? isUnit(node.command) : UNITS.has(node.type);
const UNITS = new Set(['Command', 'Pipeline', 'TestCommand', 'ArithmeticCommand', 'Subshell']);

/** Runs statements; returns the status of the last. Throws Exit, Return, Leave, fatal ShellErrors, Interrupted. */
export function* evaluate(sh: Shell, statements: readonly Statement[], io: Io): Co<number> {
  if (statements.length === 0) return 0;
  for (const statement of statements) {
    if (!sh.interactive && sh.options.has('noexec')) return 0;
    if (statement.background) {
      yield* background(sh, statement, io);
      continue;
    }
    const { command } = statement;
    if (sh.interactive) sh.text = sh.source.slice(statement.pos, statement.end);
    sh.status = command.type === 'AndOr' ? yield* andOr(sh, command, io) : yield* checked(sh, command, io);
  }
  return sh.status;
}

function* background(sh: Shell, statement: Statement, io: Io): Co<void> {
  const text = sh.source.slice(statement.pos, statement.end).replace(/\s*&$/, '');
  const job = addJob(sh, yield* started(sh, statement, io), text);
  if (sh.interactive) yield* io.get(2)?.write(`[${job.id}] ${String(sh.lastBackground)}\n`) ?? noWait();
  sh.status = 0;
}

/** Starts a background job: the processes of a pipeline, the last of which is `$!`, or one subshell for anything else. */
function* started(sh: Shell, statement: Statement, io: Io): Co<readonly Process[]> {
  const { command } = statement;
  if (command.type === 'Pipeline' && command.prefixes.length === 0) return yield* startStages(sh, command, io);
  const program = command.type === 'Command' ? yield* startSimple(sh, command, io, sh.interactive) : undefined;
  if (program) return [program];
  const work = [{ ...statement, background: undefined }];
  return [fork(sh, io, (copy, files) => evaluate(copy, work, files), sh.interactive)];
}

function* noWait(): Co<void> {
  // Standard error is closed: the message is lost.
}

function* andOr(sh: Shell, node: AndOr, io: Io): Co<number> {
  const last = node.commands.length - 1;
  for (const [i, command] of node.commands.entries()) {
    const operator = i > 0 ? node.operators[i - 1] : undefined;
    if (operator && (operator === '&&') !== (sh.status === 0)) continue;
    sh.status = i < last ? yield* tested(sh, () => pipeline(sh, command, io)) : yield* checked(sh, command, io);
  }
  return sh.status;
}

/** Runs a pipeline and handles its failure: the ERR trap, and the end of the shell under `set -e`. */
function* checked(sh: Shell, node: PipelineNode, io: Io): Co<number> {
  const status = yield* pipeline(sh, node, io);
  const negated = node.type === 'Pipeline' && node.prefixes.some((prefix) => prefix.type === 'Negation');
  if (status === 0 || negated || sh.tested > 0) return status;
  sh.status = status;
  if (sh.trapped === undefined && isUnit(node)) yield* runTrap(sh, 'ERR', io);
  if (sh.options.has('errexit')) throw new Exit(status);
  return status;
}

function* pipeline(sh: Shell, node: PipelineNode, io: Io): Co<number> {
  if (sh.trapped === undefined && isUnit(node)) {
    const { pos, end } = (node.type === 'Pipeline' && node.commands.at(-1)) || node;
    sh.command = sh.source.slice(pos, end);
  }
  if (node.type !== 'Pipeline') {
    const status = yield* runNode(sh, node, io);
    sh.pipeStatus = [status];
    return status;
  }
  const time = node.prefixes.find((prefix) => prefix.type === 'Time');
  const negated = node.prefixes.filter((prefix) => prefix.type === 'Negation').length % 2 === 1;
  const started = sh.self.clock.now;
  const run = (): Co<number> =>
    node.commands.length > 1 ? stages(sh, node, io) : runNode(sh, node.commands[0] as CommandNode, io);
  const status = negated ? yield* tested(sh, run) : yield* run();
  if (node.commands.length === 1) sh.pipeStatus = [status];
  if (time) yield* io.get(2)?.write(timing(sh.self.clock.now - started, time.posix !== undefined)) ?? noWait();
  return negated ? Number(status === 0) : status;
}

function timing(span: number, isPosix: boolean): string {
  const line = (name: string, s: number): string =>
    isPosix
      ? `${name} ${(s / 1e6).toFixed(2)}\n`
      : `${name}\t${Math.floor(s / 60e6)}m${((s % 60e6) / 1e6).toFixed(3)}s\n`;
  return `${isPosix ? '' : '\n'}${line('real', span)}${line('user', Math.min(span, 1_000))}${line('sys', Math.min(span, 1_000))}`;
}

/** Runs the stages of a pipeline at the same time and waits for all. */
function* stages(sh: Shell, node: Pipeline, io: Io): Co<number> {
  const codes = yield* runInForeground(sh, yield* startStages(sh, node, io), io);
  sh.pipeStatus = codes;
  const last = codes.at(-1) ?? 0;
  return sh.options.has('pipefail') ? (codes.findLast((code) => code !== 0) ?? 0) : last;
}

/** Starts the stages of a pipeline, each in its own process. */
function* startStages(sh: Shell, node: Pipeline, io: Io): Co<Process[]> {
  const children: Process[] = [];
  let input = io.get(0);
  for (const [i, command] of node.commands.entries()) {
    const files = new Map(io);
    if (input) files.set(0, input);
    const next = i < node.commands.length - 1 ? sh.self.pipe() : undefined;
    if (next) files.set(1, next.writer);
    if (next && node.operators[i] === '|&') files.set(2, next.writer);
    const leader = children[0];
    const newGroup = sh.interactive && !leader;
    const child = yield* stage(sh, command, files, newGroup);
    if (sh.interactive && leader) child.pgid = leader.pgid;
    children.push(child);
    if (i > 0) input?.close();
    next?.writer.close();
    input = next?.reader;
  }
  return children;
}

function* stage(sh: Shell, command: CommandNode, files: Io, newGroup: boolean): Co<Process> {
  const program = command.type === 'Command' ? yield* startSimple(sh, command, files, newGroup) : undefined;
  return program ?? fork(sh, files, (copy, io) => runNode(copy, command, io), newGroup);
}

/** Runs one command of any kind. Prints errors of the shell and turns them into its status. */
function* runNode(sh: Shell, node: CommandNode, io: Io): Co<number> {
  yield* sh.self.charge(STEP);
  if (sh.depth >= MAX_DEPTH) {
    const name = sh.calls.at(-1) ?? sh.name;
    throw new ShellError(`${name}: maximum function nesting level exceeded (${sh.calls.length})`, 1, true);
  }
  if (sh.pending.length > 0) yield* runPending(sh, io);
  sh.pos = node.pos;
  sh.depth++;
  try {
    if (node.type === 'Command') return yield* runSimple(sh, node, io);
    if (node.type === 'Redirected') {
      const { io: files, opened } = yield* redirect(sh, node.redirects, io);
      try {
        return yield* compound(sh, node.command, files);
      } finally {
        for (const file of opened) file.close();
      }
    }
    return yield* compound(sh, node, io);
  } catch (error) {
    if (error instanceof ShellError && !error.fatal) {
      yield* complain(sh, io, error.message);
      return error.status;
    }
    if (error instanceof Errno && error.code === 'EBADF') {
      yield* complain(sh, io, `write error: ${error.message}`);
      return 1;
    }
    throw error;
  } finally {
    sh.depth--;
  }
}

/** Runs a simple command: assignments, redirections, then a function, builtin or program. */
function* runSimple(sh: Shell, node: Command, io: Io): Co<number> {
  const aliased = aliasText(sh, node);
  if (aliased !== undefined) return yield* runAliased(sh, node, aliased, io);
  const words = yield* argumentsOf(sh, node, io);
  sh.substituted = 0;
  const assignments = node.prefix.filter((item) => item.type === 'Assignment');
  const { io: files, opened } = yield* redirect(sh, node.redirects, io);
  try {
    const [name] = words;
    if (name === undefined) {
      for (const item of assignments) yield* assign(sh, item, files);
      yield* trace(sh, io, assignments, words);
      return sh.substituted;
    }
    if (name === 'exec') {
      yield* trace(sh, io, [], words);
      return yield* execute(sh, words.slice(1), io, files, opened);
    }
    sh.vars.set('_', words.at(-1) ?? '');
    const run = sh.functions.has(name) ? callFunction : builtinOf(sh, name) ? callBuiltin : undefined;
    if (run) {
      const body = (): Co<number> => inTurn(trace(sh, io, assignments, words), () => run(sh, words, files));
      return yield* withAssignments(sh, assignments, files, body);
    }
    const env = yield* environment(sh, assignments, files);
    yield* trace(sh, io, assignments, words, env);
    return yield* runProgram(sh, words, env, files);
  } finally {
    for (const file of opened) file.close();
  }
}

function* inTurn<T>(first: Co<void>, next: () => Co<T>): Co<T> {
  yield* first;
  return yield* next();
}

/** Starts a simple command without waiting for it if it is a program; returns undefined for other commands. */
function* startSimple(sh: Shell, node: Command, io: Io, newGroup: boolean): Co<Process | undefined> {
  const name = node.name?.parts ? undefined : node.name?.value;
  if (
    name === undefined ||
    sh.functions.has(name) ||
    builtinOf(sh, name) ||
    name === 'exec' ||
    aliasText(sh, node) !== undefined
  )
    return undefined;
  if (sh.options.has('xtrace') || find(sh, name) === undefined) return undefined;
  const words = yield* argumentsOf(sh, node, io);
  const { io: files, opened } = yield* redirect(sh, node.redirects, io);
  const assignments = node.prefix.filter((item) => item.type === 'Assignment');
  try {
    const env = yield* environment(sh, assignments, files);
    return sh.self.spawn({ argv: words, env, files, newGroup });
  } catch (error) {
    if (error instanceof Errno) return undefined;
    throw error;
  } finally {
    for (const file of opened) file.close();
  }
}

function find(sh: Shell, name: string): string | undefined {
  try {
    return sh.self.which(name);
  } catch {
    return undefined;
  }
}

function* argumentsOf(sh: Shell, node: Command, io: Io): Co<string[]> {
  if (!node.name) return [];
  const words = yield* expandWords(sh, [node.name], io);
  const declares = declarers.has(words[0] ?? '');
  const items: readonly CommandArgument[] = node.args;
  for (const item of items) {
    if (item.type === 'Word') append(words, yield* expandWords(sh, [item], io));
    else if (declares) words.push(yield* assignDeclared(sh, item, io));
    else words.push(item.text);
  }
  return words;
}

function* runAliased(sh: Shell, node: Command, text: string, io: Io): Co<number> {
  const { source, aliases } = sh;
  sh.source = text;
  sh.aliases = new Map([...aliases].filter(([name]) => name !== node.name?.value));
  try {
    return yield* evaluate(sh, parse(text).commands, io);
  } finally {
    sh.source = source;
    sh.aliases = aliases;
  }
}

function* environment(sh: Shell, assignments: readonly Assignment[], io: Io): Co<ReadonlyMap<string, string>> {
  if (assignments.length === 0) return sh.self.env;
  sh.vars.enter();
  try {
    for (const item of assignments) {
      sh.vars.declare(item.name, true, { exported: true });
      yield* assign(sh, item, io);
    }
    return new Map(sh.self.env);
  } finally {
    sh.vars.leave();
  }
}

/** Runs a function or builtin with the assignments before it, which are undone afterwards. */
function* withAssignments(sh: Shell, assignments: readonly Assignment[], io: Io, work: () => Co<number>): Co<number> {
  if (assignments.length === 0) return yield* work();
  const before = assignments.map((item) => [item.name, sh.vars.get(item.name)] as const);
  for (const item of assignments) yield* assign(sh, item, io);
  try {
    return yield* work();
  } finally {
    for (const [name, value] of before)
      if (value === undefined) sh.vars.unset(name);
      else sh.vars.set(name, value);
  }
}

function* callBuiltin(sh: Shell, words: readonly string[], io: Io): Co<number> {
  const [name = '', ...args] = words;
  try {
    const builtin = builtins[name];
    return builtin ? yield* builtin(sh, args, io) : 127;
  } catch (error) {
    if (error instanceof Errno && error.code === 'ENOSPC')
      throw new ShellError(`${name}: write error: ${error.message}`);
    if (!(error instanceof ShellError) || error.fatal) throw error;
    throw new ShellError(builtinError(sh.flavour, name, error.message), error.status);
  }
}

function* callFunction(sh: Shell, words: readonly string[], io: Io): Co<number> {
  const [name = '', ...args] = words;
  const found = sh.functions.get(name);
  if (!found) return 127;
  const { args: outer, source, loops } = sh;
  [sh.args, sh.source, sh.loops] = [args, found.source, 0];
  sh.callerLoops += loops;
  sh.calls.push(name);
  // Functions inherit the ERR trap only under `set -E`.
  const onError = sh.options.has('errtrace') ? undefined : sh.traps.get('ERR');
  if (onError) sh.traps.delete('ERR');
  sh.vars.enter();
  try {
    const { body } = found;
    const command = body.type === 'CompoundList' ? undefined : body;
    if (!command) return 0;
    const statement = { type: 'Statement', pos: body.pos, end: body.end, command, background: undefined } as const;
    return yield* evaluate(sh, [statement], io);
  } catch (error) {
    if (error instanceof Return) return error.status;
    throw error;
  } finally {
    sh.vars.leave();
    sh.calls.pop();
    if (onError && !sh.traps.has('ERR')) sh.traps.set('ERR', onError);
    [sh.args, sh.source, sh.loops] = [outer, source, loops];
    sh.callerLoops -= loops;
  }
}

/** Runs a program and waits for it. */
export function* runProgram(sh: Shell, words: readonly string[], env: ReadonlyMap<string, string>, io: Io): Co<number> {
  const child = yield* start(sh, words, env, io);
  if (typeof child === 'number') return child;
  return (yield* runInForeground(sh, [child], io))[0] ?? 0;
}

function* start(
  sh: Shell,
  words: readonly string[],
  env: ReadonlyMap<string, string>,
  io: Io,
  by = '',
): Co<Process | number> {
  const name = words[0] ?? '';
  let code: string;
  try {
    if (name.includes('/') || sh.self.which(name) !== undefined) {
      if (name.includes('/') && isDirectory(sh.self.space.files, sh.self.resolve(name))) throw new Errno('EISDIR');
      return sh.self.spawn({ argv: words, env, files: io, newGroup: sh.interactive });
    }
    code = 'ENOENT';
  } catch (error) {
    if (!(error instanceof Errno)) throw error;
    code = error.code;
    // A script without `#!` runs in a shell of the same kind.
    if (code === 'ENOEXEC')
      return sh.self.spawn({
        argv: [sh.flavour === 'bash' ? 'bash' : 'sh', sh.self.which(name) ?? name, ...words.slice(1)],
        env,
        files: io,
        newGroup: sh.interactive,
      });
    if (error instanceof ScriptError && sh.flavour === 'bash') {
      const broken = `${error.interpreter}: bad interpreter: ${error.message}`;
      yield* complain(
        sh,
        io,
        `${error.path}: ${code === 'ENOENT' ? 'cannot execute: required file not found' : broken}`,
      );
      return code === 'ENOENT' ? 127 : 126;
    }
    if (name.includes('/') && sh.flavour === 'bash') {
      yield* complain(sh, io, `${name}: ${error.message}`);
      return code === 'ENOENT' ? 127 : 126;
    }
    if (code !== 'ENOENT') {
      yield* complain(sh, io, `${name}: ${error.message}`);
      return 126;
    }
  }
  const missing = sh.flavour === 'bash' && by === '' ? `${printable(name)}: command not found` : `${name}: not found`;
  yield* complain(sh, io, by + missing);
  return 127;
}

/** `exec`: runs a command and ends the shell with its status. Without a command, its redirections remain in effect. */
function* execute(sh: Shell, words: string[], outer: Io, files: Io, opened: OpenFile[]): Co<number> {
  if (words.length === 0) {
    keep(sh, outer as Map<number, OpenFile>, files);
    return 0;
  }
  words = (yield* readFlags('exec', words, '')).operands;
  const child = yield* start(sh, words, sh.self.env, files, 'exec: ');
  if (typeof child === 'number') {
    // A failed exec ends a script but not an interactive shell.
    if (sh.interactive) return child;
    throw new Exit(child);
  }
  for (const file of opened.splice(0)) file.close();
  // The shell is still the parent of the program that should have replaced it, so it forwards signals.
  for (const signal of ['SIGTERM', 'SIGINT', 'SIGHUP', 'SIGQUIT', 'SIGUSR1', 'SIGUSR2'] as Signal[])
    sh.self.trap(signal, () => forwardSignal(sh.self, child, signal));
  sh.traps.clear();
  throw new Exit((yield* runInForeground(sh, [child], files))[0] ?? 0);
}

/** Makes a command's redirections the shell's own. */
function keep(sh: Shell, io: Map<number, OpenFile>, files: Io): void {
  const changed = [...new Set([...io.keys(), ...files.keys()])].filter((fd) => io.get(fd) !== files.get(fd));
  const kept = changed.map((fd) => [fd, files.get(fd)?.dup()] as const);
  for (const [fd, file] of kept) {
    sh.self.setFile(fd, file);
    if (file) io.set(fd, file);
    else io.delete(fd);
  }
}

/** The command's text with its alias expanded; undefined: its name is not an alias, or is quoted. */
function aliasText(sh: Shell, node: Command): string | undefined {
  if (sh.aliases.size === 0 || !node.name || node.name.parts) return undefined;
  const alias = sh.aliases.get(node.name.text);
  if (alias === undefined || node.redirects.some((item) => item.type === 'HereDoc')) return undefined;
  return sh.source.slice(node.pos, node.name.pos) + alias + sh.source.slice(node.name.end, node.end);
}
