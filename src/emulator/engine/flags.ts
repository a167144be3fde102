import { goTypeOf, known, readSize } from './settings-file.ts';
import type { Settings } from './settings.ts';

const letters: Readonly<Record<string, string>> = {
  b: 'bridge',
  D: 'debug',
  G: 'group',
  H: 'host',
  l: 'log-level',
  p: 'pidfile',
  s: 'storage-driver',
};

/** Reads dockerd's arguments as the settings of daemon.json that they stand for, or returns what is wrong with them. */
export function readFlags(args: readonly string[]): Settings | string {
  const settings: Record<string, unknown> = {};
  const words = [...args];
  for (let word = words.shift(); word !== undefined; word = words.shift()) {
    const [, long, attached, letter, rest] = /^--([^=]+)(?:=(.*))?$|^-([^-])=?(.+)?$/s.exec(word) ?? [];
    if (long === undefined && letter === undefined) return `\n"dockerd" accepts no argument(s).`;
    const flag = long ?? letters[letter!];
    if (flag === undefined) return `Status: unknown shorthand flag: '${letter}' in ${word}`;
    // A flag that can be repeated is the singular of its setting: --label, --insecure-registry, --add-runtime.
    const plural = `${flag.replace(/^add-/, '').replace(/ry$/, 'rie')}s`;
    const name = known.has(flag) ? flag : plural;
    const type = goTypeOf(name);
    const isPlural = name === flag && /[^n]s$/.test(flag) && type !== undefined && type !== 'bool';
    if (!known.has(name) || isPlural) return `Status: unknown flag: --${flag}`;
    const value = attached ?? rest ?? (type === 'bool' ? 'true' : words.shift());
    if (value === undefined) return `Status: flag needs an argument: ${word}`;
    if (type === 'bool') {
      if (!/^([01tf]|true|false)$/i.test(value))
        return `Status: invalid argument "${value}" for "--${flag}" flag: strconv.ParseBool: parsing "${value}": invalid syntax`;
      settings[name] = /^[1t]/i.test(value);
    } else if (name === 'default-shm-size') {
      const size = readSize(value);
      if (typeof size === 'string') return `Status: invalid argument "${value}" for "--${flag}" flag: ${size}`;
      settings[name] = size;
    } else if (name === 'default-ulimits') {
      const [, Name, soft, hard = soft] = /^(\w+)=(-?\d+)(?::(-?\d+))?$/.exec(value) ?? [];
      if (!Name) return `Status: invalid argument "${value}" for "--${flag}" flag: invalid ulimit argument: ${value}`;
      settings[name] = {
        ...(settings[name] as object | undefined),
        [Name]: { Name, Hard: Number(hard), Soft: Number(soft) },
      };
    } else if (type === 'map[string]string') {
      const [key = '', ...parts] = value.split('=');
      settings[name] = { ...(settings[name] as object | undefined), [key]: parts.join('=') };
    } else if (name === plural || type === '[]string') settings[name] = [settings[name] ?? [], value].flat();
    else settings[name] = value;
  }
  return settings;
}
