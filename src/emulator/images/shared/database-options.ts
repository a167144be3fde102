import type { Process } from '../../host/index.ts';
import { clockTime, dateOf, millis } from './dates.ts';
import { isDockerOption } from './docker-options.ts';

/* The arguments with which PostgreSQL and MySQL refuse to start, and their words for each (recording 200). */

/** A command line in the manner of getopt. A word that is no option has neither `letter` nor `long`. */
interface Argument {
  readonly letter?: string;
  readonly long?: string;
  readonly value: string | undefined;
}

/** @param valued the letters that take a value */
function* argumentsOf(args: readonly string[], valued: string): Generator<Argument> {
  const rest = [...args];
  for (let word = rest.shift(); word !== undefined; word = rest.shift()) {
    const [, long, value] = /^--([^=]+)(?:=(.*))?$/s.exec(word) ?? [];
    if (long !== undefined) yield { long, value };
    else if (!/^-[^-]/.test(word)) yield { value: word };
    else {
      const [letter, attached] = [word.charAt(1), word.slice(2)];
      if (attached !== '' && !valued.includes(letter)) rest.unshift(`-${attached}`);
      yield { letter, value: valued.includes(letter) ? attached || rest.shift() : '' };
    }
  }
}

function postgresSetting(name: string, value: string): string | undefined {
  if (isDockerOption(name)) return `unrecognized configuration parameter "${name.replaceAll('-', '_')}"`;
  if (name !== 'port') return undefined;
  if (!/^\d+$/.test(value)) return `invalid value for parameter "port": "${value}"`;
  const isInRange = Number(value) >= 1 && Number(value) <= 65_535;
  return isInRange ? undefined : `${value} is outside the valid range for parameter "port" (1 .. 65535)`;
}

function postgres(args: readonly string[], { clock: { now } }: Process): string | undefined {
  const usage = (text: string): string => `postgres: ${text}\nTry "postgres --help" for more information.\n`;
  const [switches, valued] = ['bEeFijlOPsTV?', 'BCcDdfhkNprStW'];
  const all = [...argumentsOf(args, valued)];
  for (const { letter, long, value } of all) {
    if (letter !== undefined && !(switches + valued).includes(letter)) return usage(`invalid option -- '${letter}'`);
    if (letter !== undefined && value === undefined) return usage(`option requires an argument -- '${letter}'`);
    const [name, given] = letter === 'c' ? (value ?? '').split(/=(.*)/s) : [letter === 'p' ? 'port' : long, value];
    if (name === undefined || /^(version|single|boot|check|describe-config)$/.test(name)) continue;
    const problem =
      given === undefined ? `${letter ? '-c ' : '--'}${name} requires a value` : postgresSetting(name, given);
    if (problem) return `${dateOf(now)} ${clockTime(now)}.${millis(now)} GMT [1] FATAL:  ${problem}\n`;
  }
  const extra = all.find(({ letter, long }) => (letter ?? long) === undefined);
  return extra && !args.includes('--single') ? usage(`invalid argument: "${extra.value}"`) : undefined;
}

function mysql(args: readonly string[], { clock: { now } }: Process): string | undefined {
  const say = (code: string, text: string): string =>
    `${dateOf(now)}T${clockTime(now)}.000000Z 0 [ERROR] [MY-${code}] [Server] ${text}\n`;
  const abort = (code: string, text: string): string => say(code, text) + say('010119', 'Aborting');
  const [switches, valued] = ['aDIlnpsTvVW?', 'bChLPrtu'];
  const all = [...argumentsOf(args, valued)];
  // For the server, -p is the password of another server whose keys it should migrate.
  if (all.some(({ letter }) => letter === 'p')) return abort('011084', 'Keyring migration failed.');
  for (const { letter, long, value } of all) {
    if (letter !== undefined && !(switches + valued).includes(letter))
      return abort('000071', `unknown option '-${letter}'.`);
    if (letter !== undefined && value === undefined)
      return abort('000072', `/usr/sbin/mysqld: option '-${letter}' requires an argument.`);
    if (long !== undefined && isDockerOption(long))
      return value === undefined
        ? abort('000068', `unknown option '--${long}'.`)
        : abort('000067', `unknown variable '${long}=${value}'.`);
  }
  // A word after a long option may be its value.
  const extra = all.find(({ letter, long }, i) => (letter ?? long) === undefined && all[i - 1]?.long === undefined);
  return extra && abort('010147', `Too many arguments (first extra is '${extra.value}').`);
}

/** What a server prints instead of starting; undefined if it takes these arguments. */
export const refusalOf = (server: string, args: readonly string[], self: Process): string | undefined =>
  (server === 'postgres' ? postgres : mysql)(args, self);
