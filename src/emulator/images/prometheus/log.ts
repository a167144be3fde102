import type { Process } from '../../host/index.ts';
import { rfc3339, type Co } from '../../sim/index.ts';

/** The values of `--log.level`, from the most verbose. */
export const logLevels: readonly string[] = ['debug', 'info', 'warn', 'error'];

type Level = 'INFO' | 'WARN' | 'ERROR';

const quoted = (value: string): string => (/[\s"=]|^$/.test(value) ? JSON.stringify(value) : value);

/** The log of Prometheus and its exporters, in the logfmt format. */
export class Log {
  readonly #self: Process;
  readonly #least: number;

  constructor(self: Process, level = 'info') {
    this.#self = self;
    this.#least = logLevels.indexOf(level);
  }

  *write(level: Level, message: string, fields: Readonly<Record<string, string>> = {}): Co<void> {
    if (logLevels.indexOf(level.toLowerCase()) >= this.#least) yield* this.#line(level, { msg: message, ...fields });
  }

  /** Says what is not emulated, at every log level. */
  *notify(notices: readonly string[]): Co<void> {
    for (const msg of notices) yield* this.#line('WARN', { msg });
  }

  *#line(level: Level, fields: Readonly<Record<string, string>>): Co<void> {
    const pairs = Object.entries(fields).map(([name, value]) => `${name}=${quoted(value)}`);
    yield* this.#self.printError(`time=${rfc3339(this.#self.clock.now)} level=${level} ${pairs.join(' ')}\n`);
  }
}
