import { day, hour, millisecond, minute, second, type Micros } from '../../sim/index.ts';
import type { FileSystem, UnitFile } from '../types.ts';

/* systemd's unit files and drop-ins, as systemd.unit(5), systemd.syntax(7) and systemd.time(7) describe them. */

export const LOCAL_UNITS = '/etc/systemd/system';
export const PACKAGED_UNITS = '/lib/systemd/system';
/** Where two folders have a file of the same name, the first one wins. */
const folders = [LOCAL_UNITS, '/run/systemd/system', PACKAGED_UNITS];

export interface Directive {
  /** `PATH:LINE`. */
  readonly place: string;
  /** Empty before the first heading. */
  readonly section: string;
  readonly key: string;
  readonly value: string;
}

/** A unit's own file, followed by its drop-ins in the order in which they apply. None if the unit doesn't exist. */
export function unitFiles(disk: FileSystem, name: string): UnitFile[] {
  const kindOf = (path: string): string => (disk.exists(path) ? disk.stat(path).kind : '');
  const main = folders.map((folder) => `${folder}/${name}`).find((path) => disk.exists(path));
  if (main === undefined) return [];
  const dropIns = new Map<string, string>();
  for (const folder of folders.map((each) => `${each}/${name}.d`).reverse())
    if (kindOf(folder) === 'directory')
      for (const file of disk.list(folder)) if (file.endsWith('.conf')) dropIns.set(file, `${folder}/${file}`);
  const paths = [main, ...[...dropIns.keys()].sort().map((file) => dropIns.get(file)!)];
  return paths.map((path) => ({ path, text: kindOf(path) === 'file' ? disk.readFile(path) : '' }));
}

export function directivesIn({ path, text }: UnitFile): Directive[] {
  const found: Directive[] = [];
  let [section, line] = ['', ''];
  for (const [index, part] of `${text}\n`.split('\n').entries()) {
    if (/^\s*[#;]/.test(part)) continue;
    line += part.replace(/\\$/, ' ');
    if (part.endsWith('\\')) continue;
    const [key = '', ...value] = line.trim().split('=');
    line = '';
    if (value.length > 0)
      found.push({ place: `${path}:${index + 1}`, section, key: key.trim(), value: value.join('=').trim() });
    else section = /^\[(.*)\]$/.exec(key)?.[1] ?? section;
  }
  return found;
}

/** Splits a value at white space outside quotes, and removes the quotes. */
export const wordsIn = (value: string): string[] =>
  (value.match(/(?:"[^"]*"|'[^']*'|\S)+/g) ?? []).map((word) => word.replace(/"([^"]*)"|'([^']*)'/g, '$1$2'));

const spans: readonly (readonly [RegExp, Micros])[] = [
  [/^us(ec)?$/, 1],
  [/^ms(ec)?$/, millisecond],
  [/^(s|sec|seconds?)?$/, second],
  [/^(m|min|minutes?)$/, minute],
  [/^(h|hr|hours?)$/, hour],
  [/^(d|days?)$/, day],
  [/^(w|weeks?)$/, 7 * day],
  [/^(M|months?)$/, 30.4375 * day],
  [/^(y|years?)$/, 365.25 * day],
];

/** Reads a time span such as `2`, `90s` or `1h 30min`. Undefined if the text isn't one. */
export function parseSpan(text: string): Micros | undefined {
  let total = 0;
  const rest = text.replace(/(\d+(?:\.\d+)?) *([a-z]*)/gi, (_, count: string, unit: string) => {
    total += Number(count) * (spans.find(([names]) => names.test(unit))?.[1] ?? NaN);
    return '';
  });
  return rest !== text && rest.trim() === '' && Number.isFinite(total) ? Math.round(total) : undefined;
}
