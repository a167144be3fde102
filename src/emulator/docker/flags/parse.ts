import { isOlder } from '../api.ts';
import { Failure, messageOf } from '../failure.ts';
import { warningAbout, type Flag } from './declare.ts';
import { Flags } from './flags.ts';
import { typeOf, type Types } from './types.ts';

/** Errors for flags that a plain engine on Linux with this API version does not support; models docker/cli areFlagsSupported. */
export function unsupported(flags: Flags, declared: readonly Flag[], api: string): string[] {
  return declared
    .filter(({ name }) => flags.has(name))
    .flatMap(({ name, note, needsApi }) => {
      if (needsApi && isOlder(api, needsApi))
        return `"--${name}" requires API version ${needsApi}, but the Docker daemon API version is ${api}`;
      if (note === 'windows')
        return `"--${name}" is only supported on a Docker daemon running on windows, but the Docker daemon is running on linux`;
      if (note === 'experimental')
        return `"--${name}" is only supported on a Docker daemon with experimental features enabled`;
      return [];
    });
}

/** Throws Failure if a flag is given that isn't emulated. */
export function refuseFlags({ refused: [given] }: Flags, path: string): void {
  if (given !== undefined) throw new Failure(`docker: '${path} --${given}' is not emulated by Swarmbox`);
}

const help: Flag = { name: 'help', short: '', type: 'bool', note: '', help: '' };

const oldName = ({ note }: Flag): string =>
  note === '~' ? 'option will be ignored' : `use --${note.slice(1)} instead`;

/**
 * Parses a command line by pflag's rules: `--name=value`, `--name value`, combined shorthands, `--`. `stop`: flags end at the
 * first argument. `types`: parsers for this command's own flags. Throws Failure with pflag's messages.
 */
export function parseFlags(
  words: readonly string[],
  declared: readonly Flag[],
  stop = false,
  types: Types = {},
): { flags: Flags; args: string[] } {
  const flags = new Flags();
  const args: string[] = [];
  const rest = [...words];
  const known = [...declared, help];

  const assign = (flag: Flag, text: string): void => {
    try {
      const value = (types[flag.name] ?? typeOf(flag))(text);
      const deprecation = flag.note.startsWith('~') ? oldName(flag) : flag.deprecation;
      if (deprecation) flags.notices.push(`Flag --${flag.name} has been deprecated, ${deprecation}`);
      if (flag.effect === 'refused') flags.refused.push(flag.name);
      const warning = warningAbout(`--${flag.name}`, flag, text);
      if (warning) flags.warnings.add(warning);
      flags.add(/^[=~]./.test(flag.note) ? flag.note.slice(1) : flag.name, value);
    } catch (error) {
      const names = flag.short ? `-${flag.short}, --${flag.name}` : `--${flag.name}`;
      throw new Failure(`invalid argument ${JSON.stringify(text)} for "${names}" flag: ${messageOf(error)}`);
    }
  };

  const long = (word: string): void => {
    const [, name = '', value] = /^([^=]*)(?:=([^]*))?$/.exec(word) ?? [];
    if (name === '' || name.startsWith('-')) throw new Failure(`bad flag syntax: --${word}`);
    const flag = known.find((each) => each.name === name);
    if (!flag) throw new Failure(`unknown flag: --${name}`);
    if (value !== undefined) return assign(flag, value);
    if (flag.type === 'bool') return assign(flag, 'true');
    const next = rest.shift();
    if (next === undefined) throw new Failure(`flag needs an argument: --${name}`);
    assign(flag, next);
  };

  const cluster = (letters: string): void => {
    for (let left = letters; left !== '';) {
      const letter = left[0] as string;
      left = left.slice(1);
      const found = known.find((each) => each.short === letter) ?? (letter === 'h' ? help : undefined);
      if (!found) throw new Failure(`unknown shorthand flag: '${letter}' in -${letter + left}`);
      if (found === help) flags.add('h', true);
      if (left.startsWith('=')) return assign(found, left.slice(1));
      if (found.type === 'bool') {
        assign(found, 'true');
        continue;
      }
      const value = left || rest.shift();
      if (value === undefined) throw new Failure(`flag needs an argument: '${letter}' in -${letters}`);
      return assign(found, value);
    }
  };

  for (let word = rest.shift(); word !== undefined; word = rest.shift()) {
    if (word === '--') {
      args.push(...rest);
      break;
    }
    if (word.startsWith('--')) long(word.slice(2));
    else if (word.startsWith('-') && word.length > 1) cluster(word.slice(1));
    else if (stop) {
      args.push(word, ...rest);
      break;
    } else args.push(word);
  }
  return { flags, args };
}
