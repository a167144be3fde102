import type { Process } from '../../host/index.ts';
import { openInput } from '../shared/input.ts';
import { Failure, NotEmulated, program, readOptions, type Declared, type Options } from '../shared/options.ts';

const OPTIONS = `n|numeric-sort g|general-numeric-sort h|human-numeric-sort V|version-sort R|random-sort f|ignore-case
  b|ignore-leading-blanks r|reverse u|unique s|stable k|key= t|field-separator= o|output= c|check z|zero-terminated`;

/** One key of `sort -k 2,3nr`. */
interface SortKey {
  from: number;
  to: number;
  flags: string;
}

function sortKey(text: string): SortKey {
  if (/^\d.*[.diMR]/.test(text)) throw new NotEmulated(`the key ${text}`, undefined, 2);
  const m = /^(\d+)([bfghnrV]*)(?:,(\d+)([bfghnrV]*))?$/.exec(text);
  if (!m) throw new Failure(`invalid number at field start: invalid count at start of ‘${text}’`, 2);
  return { from: Number(m[1]), to: Number(m[3] ?? Infinity), flags: (m[2] ?? '') + (m[4] ?? '') };
}

const SIZES = '\0KMGTPE';

const numberAt = (text: string): number => Number(/^\s*-?\d*\.?\d+/.exec(text)?.[0] ?? 0);

const floatAt = (text: string): number => (Number.isNaN(parseFloat(text)) ? -Number.MAX_VALUE : parseFloat(text));
const sizeAt = (text: string): number => {
  const m = /^\s*(-?\d*\.?\d+)([KMGTPEk]?)/.exec(text);
  return m ? Number(m[1]) * 1024 ** Math.max(0, SIZES.indexOf((m[2] ?? '').toUpperCase() || '\0')) : 0;
};

function compare(a: string, b: string, flags: string): number {
  if (flags.includes('n')) return numberAt(a) - numberAt(b);
  if (flags.includes('g')) return floatAt(a) - floatAt(b);
  if (flags.includes('h')) return sizeAt(a) - sizeAt(b);
  if (flags.includes('V')) return versions(a, b);
  const [x, y] = flags.includes('f') ? [a.toUpperCase(), b.toUpperCase()] : [a, b];
  return x < y ? -1 : Number(x > y);
}

function versions(a: string, b: string): number {
  const [x, y] = [a.match(/\d+|\D+/g) ?? [], b.match(/\d+|\D+/g) ?? []];
  for (let i = 0; i < Math.min(x.length, y.length); i++) {
    const [p = '', q = ''] = [x[i], y[i]];
    const order = /^\d/.test(p) && /^\d/.test(q) ? Number(p) - Number(q) : p < q ? -1 : Number(p > q);
    if (order !== 0) return order;
  }
  return x.length - y.length;
}

/** The part of a line that a key compares. Blanks before a field are part of it, unless `-t` is given. */
function keyOf(line: string, key: SortKey, separator: string | undefined, blanks: boolean): string {
  const fields = separator === undefined ? (line.match(/\s*\S+/g) ?? []) : line.split(separator);
  const text = fields.slice(key.from - 1, key.to).join(separator ?? '');
  return blanks ? text.replace(/^\s+/, '') : text;
}

function orderOf(options: Options<Declared<typeof OPTIONS>>): (a: string, b: string) => number {
  const global = (['n', 'g', 'h', 'V', 'f', 'r', 'b'] as const).filter((letter) => options.has(letter)).join('');
  const keys = options.values('k').map(sortKey);
  if (keys.length === 0 && options.has('b')) keys.push(sortKey('1'));
  const separator = options.value('t');
  const whole = (a: string, b: string): number => (a < b ? -1 : Number(a > b));
  return (a, b) => {
    if (keys.length === 0) {
      const order = compare(a, b, global) || (options.has('s') || options.has('u') ? 0 : whole(a, b));
      return global.includes('r') ? -order : order;
    }
    for (const key of keys) {
      const flags = key.flags || global;
      const order = compare(
        keyOf(a, key, separator, flags.includes('b')),
        keyOf(b, key, separator, flags.includes('b')),
        flags,
      );
      if (order !== 0) return flags.includes('r') ? -order : order;
    }
    if (options.has('s') || options.has('u')) return 0;
    return global.includes('r') ? -whole(a, b) : whole(a, b);
  };
}

const shuffled = (self: Process, lines: readonly string[]): string[] =>
  lines
    .map((line) => [self.chance.fraction('sort', self.host.name), line] as const)
    .sort(([a], [b]) => a - b)
    .map(([, line]) => line);

/** Sorts lines. */
export const main = program(function* (self) {
  const options = yield* readOptions(self, OPTIONS, { status: 2 });
  let text = '';
  const end = options.has('z') ? '\0' : '\n';
  for (const path of options.operands.length > 0 ? options.operands : ['-']) {
    const file = yield* openInput(self, 'sort', path, `cannot read: ${path}`);
    if (!file) return 2;
    text += yield* self.readAll(file);
    if (text !== '' && !text.endsWith(end)) text += end;
    file.close();
  }
  const order = orderOf(options);
  const all = text.split(end).slice(0, -1);
  if (options.has('c')) {
    const wrong = all.findIndex((line, n) => n > 0 && order(all[n - 1] ?? '', line) > 0);
    if (wrong < 0) return 0;
    const name = options.operands[0] ?? '-';
    throw new Failure(`${name}:${String(wrong + 1)}: disorder: ${all[wrong] ?? ''}`);
  }
  let lines = all.sort(order);
  if (options.has('R')) lines = shuffled(self, lines);
  if (options.has('u')) lines = lines.filter((line, i) => i === 0 || order(lines[i - 1] ?? '', line) !== 0);
  const out = lines.map((line) => line + end).join('');
  const target = options.value('o');
  if (target === undefined) yield* self.print(out);
  else self.disk.writeFile(self.resolve(target), out);
  return 0;
});
