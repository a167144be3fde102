import { logLevels } from './log.ts';

/* Command lines as Prometheus and its tools read them. Every flag is emulated, reported as not emulated, or unknown. */

/**
 * The flags of a program, separated by white space. `name=` takes a value, `name=...` may be repeated, and `prefix.*`
 * stands for all flags that begin with the prefix.
 */
export interface FlagTable {
  readonly emulated: string;
  readonly notEmulated: string;
}

/** An invalid command line. */
export class FlagError extends Error {}

interface Flag {
  readonly name: string;
  /** Undefined where it is unknown, for the flags of a prefix. */
  readonly takesValue: boolean | undefined;
  readonly repeats: boolean;
  readonly isEmulated: boolean;
}

function flagNamed(table: FlagTable, name: string): Flag | undefined {
  for (const list of [table.emulated, table.notEmulated])
    for (const entry of list.trim().split(/\s+/)) {
      const [own = '', value] = entry.split('=');
      const isEmulated = list === table.emulated;
      if (own === name) return { name, takesValue: value !== undefined, repeats: value === '...', isEmulated };
      if (own.endsWith('*') && name.startsWith(own.slice(0, -1)))
        return { name, takesValue: undefined, repeats: true, isEmulated };
    }
  return undefined;
}

export class CommandLine {
  readonly operands: string[] = [];
  readonly #values = new Map<string, string[]>();
  readonly #notEmulated = new Set<string>();

  /** @throws FlagError */
  constructor(table: FlagTable, args: readonly string[]) {
    const rest = [...args];
    for (let word = rest.shift(); word !== undefined; word = rest.shift())
      if (word === '--') this.operands.push(...rest.splice(0));
      else if (word.startsWith('--')) this.#read(table, word.slice(2), rest);
      else if (/^-./.test(word)) throw new FlagError(`unknown short flag '${word.slice(0, 2)}'`);
      else this.operands.push(word);
  }

  /** One sentence for each flag that is not emulated. */
  get notices(): string[] {
    return [...this.#notEmulated].map((flag) => `Swarmbox does not emulate ${flag}`);
  }

  value(name: string): string | undefined {
    return this.#values.get(name)?.at(-1);
  }

  isOn(name: string): boolean {
    return this.value(name) === 'true';
  }

  /** The ports of `--web.listen-address`. A server always listens on all of its addresses. */
  ports(usual: number): number[] {
    return (this.#values.get('web.listen-address') ?? [`:${usual}`]).map((address) => {
      const [, host = '', port] = /^(.*):(\d+)$/.exec(address) ?? [];
      if (port === undefined) throw new FlagError(`address ${address}: missing port in address`);
      if (!['', '0.0.0.0', '[::]'].includes(host)) this.#notEmulated.add(`the host in --web.listen-address=${address}`);
      return Number(port);
    });
  }

  /** The value of `--log.level`. Also checks `--log.format`. */
  logLevel(): string {
    const [level, format] = [this.value('log.level') ?? 'info', this.value('log.format') ?? 'logfmt'];
    if (!logLevels.includes(level)) throw new FlagError(`unrecognized log level ${level}`);
    if (format === 'json') this.#notEmulated.add('--log.format=json');
    else if (format !== 'logfmt') throw new FlagError(`unrecognized log format ${format}`);
    return level;
  }

  #read(table: FlagTable, word: string, rest: string[]): void {
    const [name = '', attached] = word.split(/=(.*)/s);
    const named = flagNamed(table, name);
    const flag = named ?? flagNamed(table, name.replace(/^no-/, ''));
    if (!flag || (!named && flag.takesValue)) throw new FlagError(`unknown long flag '--${name}'`);
    if (flag.takesValue === false && attached !== undefined) throw new FlagError(`unexpected ${attached}`);
    const follows = attached === undefined && flag.takesValue !== false && !/^-./.test(rest[0] ?? '--');
    const value = attached ?? (follows ? rest.shift() : undefined);
    if (flag.takesValue && value === undefined) throw new FlagError(`expected argument for flag '--${name}'`);
    const earlier = this.#values.get(flag.name) ?? [];
    if (earlier.length > 0 && !flag.repeats) throw new FlagError(`flag '${flag.name}' cannot be repeated`);
    this.#values.set(flag.name, [...earlier, value ?? String(named !== undefined)]);
    if (!flag.isEmulated) this.#notEmulated.add(`--${name}`);
  }
}
