import type { Assignment, CompoundCommand, CompoundList, parse, Redirected, Statement } from 'unbash';
import { Errno, History, type OpenFile, type Process } from '../host/index.ts';
import type { Co, Micros } from '../sim/index.ts';
import { Variables } from './variables.ts';

/** The kind of shell, which determines error texts and options. */
export type Flavour = 'bash' | 'dash' | 'ash';

/** The open files that a command sees, by descriptor. */
export type Io = ReadonlyMap<number, OpenFile>;

/** A shell function, with the source text that its positions refer to. */
export interface ShellFunction {
  readonly body: CompoundCommand | Redirected | CompoundList;
  readonly source: string;
}

/** A pipeline that runs, or ran, in the background. */
export interface Job {
  readonly id: number;
  readonly processes: readonly Process[];
  readonly text: string;
  /** Whether a prompt has reported its end, or a command has waited for it. */
  reported: boolean;
}

/**
 * Parses and runs commands. It is loaded for a shell's first command, so that the prompt appears sooner (see main.ts).
 */
export interface Interpreter {
  readonly parse: typeof parse;
  /** Runs statements; returns the status of the last. */
  readonly evaluate: (sh: Shell, statements: readonly Statement[], io: Io) => Co<number>;
}

/** The state of one shell process. */
export class Shell {
  readonly self: Process;
  readonly flavour: Flavour;
  vars: Variables;
  functions = new Map<string, ShellFunction>();
  aliases = new Map<string, string>();
  /** By the long names of `set -o`. */
  options = new Set<string>();
  /** $0. */
  name: string;
  /** $1 … */
  args: string[] = [];
  status = 0;
  /** The status of the last command substitution, which becomes `$?` after an assignment without a command. */
  substituted = 0;
  /** How many command substitutions enclose this shell. */
  substitutionDepth = 0;
  pipeStatus: number[] = [0];
  lastBackground: number | undefined;
  jobs: Job[] = [];
  /** Signal name without SIG, or EXIT, ERR → commands. */
  traps = new Map<string, string>();
  /** Signals whose trap has not run yet. */
  pending: string[] = [];
  history = new History();
  interactive = false;
  /** Whether messages contain `line N:`, as everywhere except at a prompt. */
  numbered = true;
  forked = false;
  /** Greater than 0 in conditions (`if`, `&&`, `!`), where `set -e` has no effect. */
  tested = 0;
  loops = 0;
  /** The loops around the calls of the running function, which `break` can't reach. */
  callerLoops = 0;
  /** The number of nested commands. */
  depth = 0;
  calls: string[] = [];
  /** The file that is being sourced; messages begin with it. */
  sourced: string | undefined;
  /** The source text that positions refer to, and the current position. */
  source = '';
  pos = 0;
  /** The current statement, for `jobs`. */
  text = '';
  /** `$BASH_COMMAND`. */
  command = '';
  /** While a trap runs: the source text before the command that it follows. */
  trapped: string | undefined;
  /** The line of the input on which `source` begins. */
  firstLine = 1;
  /** Array assignments among the arguments of the declaring builtin that runs next. */
  deferred: Assignment[] = [];
  /** When `$SECONDS` was 0. */
  secondsFrom: Micros;
  /** Whether the commands come from `-c`. */
  hasCommandString = false;
  interpreter: Interpreter | undefined;

  constructor(self: Process, flavour: Flavour, vars?: Variables) {
    this.self = self;
    this.flavour = flavour;
    this.secondsFrom = self.startedAt;
    this.name = self.argv[0] ?? flavour;
    this.vars = vars ?? new Variables(self);
  }

  /** Runs statements; returns the status of the last. */
  evaluate(statements: readonly Statement[], io: Io): Co<number> {
    if (!this.interpreter) throw new Error('a command runs before the interpreter is loaded');
    return this.interpreter.evaluate(this, statements, io);
  }

  /** The status with which an unset parameter ends bash 5.2. */
  get unsetStatus(): number {
    return this.hasCommandString && !this.options.has('errexit') ? 127 : 1;
  }

  get historyFile(): string {
    return this.self.resolve(this.vars.get('HISTFILE') ?? `${this.vars.get('HOME') ?? '/root'}/.bash_history`);
  }

  /** Adds what is new in the history file, if it can be read. */
  readHistory(): void {
    const { disk, clock } = this.self;
    try {
      if (disk.exists(this.historyFile)) this.history.read(disk.readFile(this.historyFile), clock.now);
    } catch (error) {
      if (!(error instanceof Errno)) throw error;
    }
  }

  /** The copy for a forked child: without traps and jobs. */
  fork(child: Process): Shell {
    const copy = new Shell(child, this.flavour, this.vars.fork(child));
    copy.interpreter = this.interpreter;
    copy.functions = new Map(this.functions);
    copy.aliases = new Map(this.aliases);
    copy.options = new Set(this.options);
    copy.name = this.name;
    copy.args = [...this.args];
    copy.status = this.status;
    copy.lastBackground = this.lastBackground;
    copy.history = this.history;
    copy.numbered = this.numbered;
    copy.forked = true;
    copy.secondsFrom = this.secondsFrom;
    copy.tested = this.tested;
    copy.substitutionDepth = this.substitutionDepth;
    copy.calls = [...this.calls];
    copy.source = this.source;
    copy.pos = this.pos;
    copy.command = this.command;
    copy.trapped = this.trapped;
    copy.firstLine = this.firstLine;
    return copy;
  }

  /** The prefix of messages, by kind of shell: `bash`, `bash: line 3`, `sh: 1`. */
  get prefix(): string {
    const name = this.interactive && this.flavour !== 'ash' ? this.flavour.replace('dash', 'sh') : this.name;
    if (!this.numbered) return this.flavour === 'dash' ? `${name}: 1` : name;
    const file = this.sourced ?? name;
    const line = this.firstLine + this.source.slice(0, this.pos).split('\n').length - 1;
    if (this.flavour === 'dash') return `${file}: ${line}`;
    if (this.flavour === 'ash' && this.source.indexOf('\n') < 0) return name;
    return `${file}: line ${line}`;
  }
}
