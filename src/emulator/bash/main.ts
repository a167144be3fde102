import { Errno, Interrupted, limitIn, type Process, type Program, type Terminal } from '../host/index.ts';
import { load, type Co, type Part } from '../sim/index.ts';
import { Editor, type ReadLineResult } from './editor/editor.ts';
import { oneLine } from './editor/history.ts';
import { Exit, Leave, notEmulated, Return, ShellError } from './flow.ts';
import { complain, readLine, write } from './io.ts';
import { reap } from './jobs.ts';
import { takeOptions } from './options.ts';
import { runPending, runToEnd } from './process.ts';
import { defaultPrompt, prompt } from './prompt.ts';
import { Shell, type Flavour, type Io } from './state.ts';
import type * as Language from './language.ts';

/** Parses and runs commands. It is loaded for a shell's first command, so that the prompt appears sooner. */
const language: Part<typeof Language> = () => import('./language.ts');

/**
 * Parsing a command again after each of its lines takes quadratic time. So beyond this many characters, that's only done
 * for a line that may end it.
 */
const longCommand = 4096;

/** The parsed command line of a shell. */
interface Invocation {
  command: string | undefined;
  script: string | undefined;
  interactive: boolean;
  readsRc: boolean;
  version: boolean;
  args: string[];
}

function parseArguments(sh: Shell, argv: readonly string[]): Invocation {
  let command = false;
  let [readsRc, version] = [true, false];
  let [stdin, interactive] = [false, false];
  let words = argv.slice(1);
  const rest: string[] = [];
  while (/^[-+]./.test(words[0] ?? '')) {
    const [word = ''] = words.splice(0, 1);
    if (word === '--') break;
    if (word.startsWith('--')) {
      if (word === '--norc') readsRc = false;
      else if (word === '--version' && sh.flavour === 'bash') version = true;
      // No profile is read anyway.
      else if (word !== '--login' && word !== '--noprofile') throw notEmulated(`option ${word}`);
      continue;
    }
    let letters = '';
    for (const letter of word.slice(1)) {
      if (letter === 'c') command = true;
      else if (letter === 's') stdin = true;
      else if (letter === 'i') interactive = true;
      else if ('rDO'.includes(letter)) throw notEmulated(`option -${letter}`);
      else if (letter !== 'l') letters += letter;
    }
    if (letters) words = takeOptions(sh, [word.charAt(0) + letters, ...words]).rest;
  }
  rest.push(...words);
  const first = (command || !stdin) && rest.length > 0 ? rest.shift() : undefined;
  if (command && first === undefined) throw new ShellError('-c: option requires an argument', 2);
  if (command && rest.length > 0) sh.name = rest.shift() ?? sh.name;
  return {
    command: command ? first : undefined,
    script: command ? undefined : first,
    interactive,
    readsRc,
    version,
    args: rest,
  };
}

/** The program of a shell. Its status is that of its last command, or of `exit`. */
export function shellOf(flavour: Flavour): Program {
  return function* (self) {
    const sh = new Shell(self, flavour);
    sh.vars.set('IFS', ' \t\n');
    sh.vars.declare('PWD', false, { exported: true });
    sh.vars.set('PWD', self.cwd);
    sh.vars.set('OPTIND', '1');
    sh.vars.declare('SHLVL', false, { exported: true });
    sh.vars.set('SHLVL', String(Number(self.env.get('SHLVL') ?? 0) + 1));
    const io = new Map(self.files);
    return yield* runToEnd(sh, io, () => start(sh, self, io));
  };
}

function* start(sh: Shell, self: Process, io: Io): Co<number> {
  const invocation = parseArguments(sh, self.argv);
  sh.name = sh.name.replace(/^-/, '');
  sh.args = invocation.args;
  sh.hasCommandString = invocation.command !== undefined;
  if (invocation.version) {
    yield* write(io, 1, 'GNU bash, version 5.2.15(1)-release (x86_64-pc-linux-gnu)\n');
    return 0;
  }
  if (invocation.command === undefined && invocation.script === undefined)
    if (invocation.interactive || io.get(0)?.terminal) return yield* new Prompt(sh, io).run(invocation.readsRc);
  const { runScript, runInput } = (sh.interpreter = yield* load(language));
  if (invocation.command !== undefined)
    return yield* runScript(sh, invocation.command, sh.name + (sh.flavour === 'bash' ? ': -c' : ''), io);
  if (invocation.script !== undefined) {
    const text = yield* readScript(sh, invocation.script, io);
    sh.name = invocation.script;
    if (sh.flavour === 'bash') sh.vars.set('BASH_SOURCE', invocation.script);
    return yield* runScript(sh, text, invocation.script, io);
  }
  return yield* runInput(sh, io);
}

function* readScript(sh: Shell, path: string, io: Io): Co<string> {
  try {
    return sh.self.space.files.readFile(sh.self.resolve(path));
  } catch (error) {
    if (!(error instanceof Errno)) throw error;
    if (sh.flavour === 'bash') yield* write(io, 2, `${sh.name}: ${path}: ${error.message}\n`);
    else
      yield* write(
        io,
        2,
        `${sh.name}: ${sh.flavour === 'dash' ? '0: cannot open' : "can't open"} ${sh.flavour === 'ash' ? `'${path}'` : path}: ${error.message.replace(' or directory', sh.flavour === 'ash' ? ' or directory' : '')}\n`,
      );
    throw new Exit(error.code === 'ENOENT' ? (sh.flavour === 'bash' ? 127 : 2) : 126);
  }
}

/** A shell at its prompt. */
class Prompt {
  readonly #sh: Shell;
  readonly #io: Io;
  readonly #terminal: Terminal | undefined;
  /** Absent without a terminal (`bash -i` on a pipe). */
  readonly #editor: Editor | undefined;
  #language: typeof Language | undefined;

  constructor(sh: Shell, io: Io) {
    this.#sh = sh;
    this.#io = io;
    sh.interactive = true;
    sh.numbered = false;
    const { space, user } = sh.self;
    sh.history = space.histories.get(user.uid) ?? sh.history;
    space.histories.set(user.uid, sh.history);
    if (sh.vars.get('PS1') === undefined) sh.vars.set('PS1', defaultPrompt(sh));
    if (sh.vars.get('PS2') === undefined) sh.vars.set('PS2', '> ');
    this.#terminal = io.get(0)?.terminal;
    const [input, output] = [io.get(0), io.get(2) ?? io.get(1)];
    if (!this.#terminal || !input || !output) return;
    const complete = (text: string, cursor: number): ReturnType<typeof Language.complete> =>
      this.#complete(text, cursor);
    this.#editor = new Editor({ input, output, terminal: this.#terminal, history: sh.history.lines, complete });
  }

  *#load(): Co<typeof Language> {
    return (this.#language ??= this.#sh.interpreter = yield* load(language));
  }

  *#complete(text: string, cursor: number): ReturnType<typeof Language.complete> {
    const { complete } = yield* this.#load();
    return yield* complete(this.#sh, text, cursor);
  }

  /** Runs commands until `exit` or the end of input; returns the shell's status. */
  *run(readsRc: boolean): Co<number> {
    const sh = this.#sh;
    if (this.#terminal) this.#terminal.foreground = sh.self.pgid;
    // These signals do not end an interactive shell. It handles them instead of ignoring them, because its children
    // would inherit that.
    for (const signal of ['SIGTERM', 'SIGTSTP', 'SIGQUIT'] as const) sh.self.trap(signal, () => undefined);
    sh.self.trap('SIGINT', 'throw');
    const startup = `${sh.vars.get('HOME') ?? '/root'}/.bashrc`;
    if (readsRc && sh.flavour === 'bash' && sh.self.space.files.exists(startup))
      yield* this.#runText(sh.self.space.files.readFile(startup), startup);
    if (sh.flavour === 'bash') sh.readHistory();
    for (let line = 1; ;) {
      const done = reap(sh);
      if (done) yield* write(this.#io, 2, done);
      const before = sh.vars.get('PROMPT_COMMAND');
      if (before) yield* this.#runText(before, 'PROMPT_COMMAND');
      let text: string | undefined;
      try {
        text = yield* this.#readCommand();
      } catch (error) {
        if (!(error instanceof Interrupted)) throw error;
        yield* write(this.#io, 2, '\n');
        sh.status = 130;
        continue;
      }
      if (text === undefined) {
        yield* write(this.#io, 2, sh.flavour === 'bash' ? 'exit\n' : '\n');
        return sh.status;
      }
      if (text.trim() === '') continue;
      sh.firstLine = line;
      line += text.split('\n').length;
      const [terminal, { host, space }] = [this.#terminal, sh.self];
      const container = space.base === host.root ? undefined : space.hostname;
      const keys = this.#editor?.keys.takeTyped() ?? '';
      if (terminal) host.reportCommand({ terminal, command: text, keys, container });
      if (!host.clock.trace?.omitsCommand) yield* this.#runCommand(text);
      if (terminal) host.reportCommand({ terminal, exit: sh.status });
    }
  }

  *#runText(text: string, label: string): Co<void> {
    yield* this.#guard(() => this.#interpret(text, label));
  }

  *#interpret(text: string, label: string): Co<number> {
    const { runText } = yield* this.#load();
    return yield* runText(this.#sh, text, this.#io, label);
  }

  *#runCommand(text: string): Co<void> {
    const sh = this.#sh;
    this.#setWindowSize();
    sh.self.beginCommand();
    const { parse, malformed } = yield* this.#load();
    const script = parse(text);
    const error = malformed(text, script);
    if (error && !(error.incomplete && !script.errors)) {
      yield* complain(sh, this.#io, error.message);
      sh.status = 2;
      return;
    }
    sh.source = text;
    yield* this.#guard(() => sh.evaluate(script.commands, this.#io));
  }

  /** Sets LINES and COLUMNS to the size of the window before each command (bash's checkwinsize). */
  #setWindowSize(): void {
    const { vars, flavour } = this.#sh;
    if (!this.#terminal || flavour !== 'bash') return;
    vars.set('LINES', String(this.#terminal.size.rows));
    vars.set('COLUMNS', String(this.#terminal.size.cols));
  }

  /** Reads lines until they form a complete command; undefined at the end of input. */
  *#readCommand(): Co<string | undefined> {
    const [sh, io] = [this.#sh, this.#io];
    let text = '';
    let entry = '';
    let literal = false;
    let awaited: string | undefined;
    let isData: boolean | undefined;
    this.#editor?.keys.beginCommand();
    for (;;) {
      const ps = text === '' ? (sh.vars.get('PS1') ?? '') : (sh.vars.get('PS2') ?? '> ');
      const outcome = yield* this.#readLine(prompt(sh, ps));
      if (outcome.kind === 'interrupted') {
        sh.status = 130;
        return '';
      }
      if (outcome.kind === 'end') {
        if (text === '') return undefined;
        const end = (yield* this.#load()).endOfFile(text);
        if (end !== undefined) {
          const at = `here-document at line ${String(sh.firstLine + 1)}`;
          yield* complain(sh, io, `warning: ${at} delimited by end-of-file (wanted \`${end}')`);
          sh.history.remember(entry, sh.self.clock.now);
          return `${text}\n`;
        }
        yield* complain(sh, io, 'syntax error: unexpected end of file');
        sh.status = 2;
        return '';
      }
      const { awaitedWord, endOfFile, expandHistory, parse, malformed } = yield* this.#load();
      // As in bash 5.2, `!` is an ordinary character in a here-document and between single quotes.
      if (/[!^]/.test(outcome.text))
        isData ??=
          text !== '' &&
          (endOfFile(text) !== undefined || malformed(text, parse(text))?.message.endsWith("`''") === true);
      const { line, missing } = isData
        ? { line: outcome.text, missing: undefined }
        : expandHistory(outcome.text, sh.history.lines);
      if (missing !== undefined) {
        yield* complain(sh, io, missing);
        return '';
      }
      if (line !== outcome.text) yield* write(io, 2, `${line}\n`);
      // A backslash before the newline joins the lines; else the newline is part of the text.
      text =
        text.endsWith('\\') && /(^|[^\\])(\\\\)*\\$/.test(text)
          ? text.slice(0, -1) + line
          : text === ''
            ? line
            : `${text}\n${line}`;
      entry = entry === '' ? line : oneLine(entry, line, literal);
      if (awaited !== undefined && !line.includes(awaited)) continue;
      isData = undefined;
      const script = parse(text);
      const error = text.trim() === '' ? undefined : malformed(text, script);
      if (text.length > longCommand) awaited = awaitedWord(script);
      literal = error !== undefined && (/matching/.test(error.message) || text.includes('<<'));
      if (error?.incomplete) continue;
      sh.history.remember(entry, sh.self.clock.now);
      return text;
    }
  }

  *#readLine(text: string): Co<ReadLineResult> {
    if (this.#editor) return yield* this.#editor.read(text);
    const input = this.#io.get(0);
    yield* write(this.#io, 2, text);
    const line = input ? yield* readLine(input) : { text: '', ended: true };
    return line.ended && line.text === '' ? { kind: 'end' } : { kind: 'line', text: line.text };
  }

  /** Runs a command line. An error ends the line but not the shell; Ctrl-C sets status 130. */
  *#guard(work: () => Co<number>): Co<void> {
    const [sh, io] = [this.#sh, this.#io];
    try {
      sh.status = yield* work();
    } catch (error) {
      const limit = limitIn(error);
      if (limit) {
        yield* complain(sh, io, limit.message);
        sh.status = 70;
      } else if (error instanceof ShellError) {
        yield* complain(sh, io, error.message);
        sh.status = error.fatal ? 1 : error.status;
      } else if (error instanceof Interrupted && error.signal === 'SIGINT') {
        yield* write(io, 2, '\n');
        sh.status = 130;
      } else if (!(error instanceof Leave || error instanceof Return)) throw error;
    }
    [sh.loops, sh.tested] = [0, 0];
    sh.deferred = [];
    try {
      yield* runPending(sh, io);
    } catch (error) {
      if (!(error instanceof Interrupted)) throw error;
    }
  }
}
