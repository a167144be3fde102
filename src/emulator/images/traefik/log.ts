import { Errno, type Process } from '../../host/index.ts';
import type { Co, Micros } from '../../sim/index.ts';
import { clockTime, dateOf } from '../shared/dates.ts';
import type { Unsupported } from './options.ts';
import type { Settings } from './settings.ts';

/** Something that Traefik logs; an error unless it has another level. */
export interface Problem {
  readonly level?: 'info' | 'warn';
  readonly message?: string;
  readonly error?: string;
  readonly fields: Readonly<Record<string, string | readonly string[]>>;
}

const levels = ['trace', 'debug', 'info', 'warn', 'error', 'fatal', 'panic'];
const abbreviations = { info: 'INF', warn: 'WRN', error: 'ERR' };

const quoted = (value: string | readonly string[]): string =>
  typeof value === 'string' && /^[\w./:@+-]*$/.test(value) ? value : JSON.stringify(value);

/**
 * A line of the log. Version 3 writes as zerolog does, with the error before all other fields; earlier ones as logrus,
 * with the error as part of the message.
 */
export function logLine(release: number, at: Micros, problem: Problem, asJson = false): string {
  const { level = 'error', message, error, fields } = problem;
  const time = `${dateOf(at)}T${clockTime(at)}Z`;
  const rest = Object.keys(fields)
    .sort()
    .map((name) => `${name}=${quoted(fields[name] ?? '')}`);
  if (release < 300) {
    const own = { level: level === 'warn' ? 'warning' : level, msg: [message, error].filter(Boolean).join(': ') };
    if (asJson) return `${JSON.stringify({ ...own, ...fields, time })}\n`;
    return `${[`time="${time}" level=${own.level} msg=${JSON.stringify(own.msg)}`, ...rest].join(' ')}\n`;
  }
  if (asJson) return `${JSON.stringify({ level, ...fields, error, time, message })}\n`;
  const words = [time, abbreviations[level], message, error === undefined ? undefined : `error=${quoted(error)}`];
  return `${[...words.filter(Boolean), ...rest].join(' ')}\n`;
}

/** The sentence about an option that is not emulated, for the log and for the requests that it blocks. */
export const notEmulated = ({ name, blocks }: Unsupported): string =>
  `traefik: ${name} is not emulated by Swarmbox${blocks ? ', so requests that depend on it are refused' : ' and has no effect'}\n`;

/** Traefik's log and access log, and the emulator's own notices. */
export class Log {
  readonly #self: Process;
  readonly #settings: Settings;
  readonly #noticed = new Set<string>();

  constructor(self: Process, settings: Settings) {
    this.#self = self;
    this.#settings = settings;
  }

  *write(problem: Problem): Co<void> {
    const { release, options } = this.#settings;
    const least = levels.indexOf(options.text('log.level').toLowerCase().replace('warning', 'warn'));
    if (levels.indexOf(problem.level ?? 'error') < (least < 0 ? levels.indexOf('error') : least)) return;
    const line = logLine(release, this.#self.clock.now, problem, options.text('log.format') === 'json');
    yield* this.#append(options.text('log.filePath'), line);
  }

  *access(line: string): Co<void> {
    yield* this.#append(this.#settings.options.text('accessLog.filePath'), line);
  }

  /** Prints a line of the emulator's own, once. It goes to standard error whatever the log's level and file are. */
  *notice(line: string): Co<void> {
    if (this.#noticed.has(line)) return;
    this.#noticed.add(line);
    yield* this.#self.printError(line);
  }

  /** Appends to a file, or to standard output if there is none or it cannot be written. */
  *#append(path: string, line: string): Co<void> {
    try {
      if (path !== '' && !path.startsWith('/dev/std')) {
        this.#self.space.files.writeFile(this.#self.resolve(path), line, { append: true, parents: true });
        return;
      }
    } catch (error) {
      if (!(error instanceof Errno)) throw error;
    }
    yield* this.#self.print(line);
  }
}
