import { cellWidth, Errno, type Process, type Stat } from '../../host/index.ts';
import { day, type Co } from '../../sim/index.ts';
import { inColumns } from '../../text/columns.ts';
import { human, tenths } from '../../text/size.ts';
import { strftime } from '../../text/strftime.ts';
import { errorSubject, isBusybox } from '../shared/busybox.ts';
import { permits } from '../../host/process/execute.ts';
import { kilobytesOf } from '../shared/disk-usage.ts';
import { modeText } from '../shared/file-mode.ts';
import { oneOf, program, readOptions, type Declared, type Options } from '../shared/options.ts';

const OPTIONS = `l n|numeric-uid-gid g o G|no-group full-time time-style= h|human-readable i|inode s|size 1 C color=?
  F|classify p a|all A|almost-all d|directory R|recursive L|dereference t c S sort= r|reverse group-directories-first`;
type Given = Options<Declared<typeof OPTIONS>>;

const TIME_STYLES = { 'full-iso': '%F %T.%N %z', 'long-iso': '%F %R' };

const isLong = (options: Given): boolean => options.last('l', 'n', 'g', 'o', 'full-time') !== undefined;
const timeOf = ({ stat }: Entry, options: Given): number => (options.has('c') ? stat.ctime : stat.mtime);

function timeFormat(options: Given): string | undefined {
  const style = options.value('time-style') ?? (options.has('full-time') ? 'full-iso' : undefined);
  return style?.startsWith('+')
    ? style.slice(1)
    : style && TIME_STYLES[oneOf(style, ['full-iso', 'long-iso'], '--time-style=')];
}

interface Entry {
  name: string;
  stat: Stat;
}

const colours: Partial<Record<Stat['kind'], string>> = { directory: '01;34', symlink: '01;36', device: '40;33;01' };

function paint(entry: Entry, on: boolean): string {
  const executable = (entry.stat.mode & 0o111) !== 0 ? '01;32' : undefined;
  const code = colours[entry.stat.kind] ?? executable;
  return on && code ? `\x1b[0m\x1b[${code}m${entry.name}\x1b[0m`.replace('\x1b[0m', '') : entry.name;
}

function suffix(stat: Stat, options: Given): string {
  if (stat.kind === 'directory' && options.last('F', 'p')) return '/';
  if (!options.has('F')) return '';
  if (stat.kind === 'symlink') return '@';
  return stat.kind !== 'device' && (stat.mode & 0o111) !== 0 ? '*' : '';
}

interface LongRow {
  readonly mode: string;
  readonly links: string;
  readonly user: string;
  readonly group: string;
  readonly size: string;
  readonly time: string;
  readonly name: string;
}

/** Columns as wide as their widest cell. Those of BusyBox have fixed widths. */
function inLongColumns(rows: readonly LongRow[], fixed: boolean): string[] {
  const width = (key: keyof LongRow, least: number): number =>
    fixed ? least : Math.max(0, ...rows.map((row) => row[key].length));
  const [links, user, group, size] = [width('links', 4), width('user', 8), width('group', 8), width('size', 9)];
  return rows.map(
    (row) =>
      `${row.mode} ${row.links.padStart(links)} ${row.user && `${row.user.padEnd(user)} `}${row.group && `${row.group.padEnd(group)} `}${row.size.padStart(size)} ${row.time} ${row.name}\n`,
  );
}

function longLines(self: Process, entries: readonly Entry[], options: Given, coloured: boolean): string[] {
  const { users, groups } = self.space;
  const busybox = isBusybox(self);
  const named = (id: number, name: string | undefined): string => (options.has('n') ? undefined : name) ?? String(id);
  const rows = entries.map((entry): LongRow => {
    const { stat } = entry;
    const recent = Math.abs(self.clock.now - timeOf(entry, options)) < 182 * day;
    const target = stat.target === undefined ? '' : ` -> ${stat.target}`;
    return {
      mode: modeText(stat),
      links: String(stat.links),
      user: options.has('g') ? '' : named(stat.uid, users.find(({ uid }) => uid === stat.uid)?.name),
      group: options.last('o', 'G') ? '' : named(stat.gid, groups.find(({ gid }) => gid === stat.gid)?.name),
      size: options.has('h') ? (busybox ? tenths(stat.size, false) : human(stat.size)) : String(stat.size),
      time: strftime(timeFormat(options) ?? (recent ? '%b %e %H:%M' : '%b %e  %Y'), timeOf(entry, options)),
      name: paint(entry, coloured) + (target || suffix(stat, options)),
    };
  });
  return inLongColumns(rows, busybox);
}

function sorted(entries: Entry[], options: Given): Entry[] {
  const byName = (a: Entry, b: Entry): number => (a.name < b.name ? -1 : Number(a.name > b.name));
  entries.sort(byName);
  const letter = options.last('t', 'S') ?? (options.has('c') && !isLong(options) ? 't' : undefined);
  const key = options.has('sort') ? oneOf(options.value('sort')!, ['time', 'size'], '--sort=') : letter;
  if (key === 't' || key === 'time') entries.sort((a, b) => timeOf(b, options) - timeOf(a, options));
  else if (key) entries.sort((a, b) => b.stat.size - a.stat.size);
  if (options.has('r')) entries.reverse();
  if (options.has('group-directories-first'))
    entries.sort((a, b) => Number(b.stat.kind === 'directory') - Number(a.stat.kind === 'directory'));
  return entries;
}

function show(self: Process, entries: readonly Entry[], options: Given): string {
  const terminal = self.stdout.terminal;
  const when = oneOf(options.value('color') ?? 'never', ['', 'always', 'auto', 'never'], '--color=');
  const coloured = when === 'auto' ? terminal !== undefined && self.env.get('TERM') !== 'dumb' : when !== 'never';
  const column = (letter: 'i' | 's', cell: (stat: Stat) => string | number): string[] => {
    const texts = entries.map(({ stat }) => (options.has(letter) ? `${cell(stat)} ` : ''));
    const width = Math.max(...texts.map(({ length }) => length));
    return texts.map((text) => text.padStart(width));
  };
  const sizes = column('s', (stat) => (options.has('h') ? human(kilobytesOf(stat) * 1024) : kilobytesOf(stat)));
  const leads = column('i', ({ inode }) => inode).map((inode, i) => inode + sizes[i]!);
  if (isLong(options))
    return longLines(self, entries, options, coloured)
      .map((line, i) => leads[i]! + line)
      .join('');
  const cells = entries.map((entry, i) => ({
    text: leads[i]! + paint(entry, coloured) + suffix(entry.stat, options),
    width: cellWidth(leads[i]! + entry.name + suffix(entry.stat, options)),
  }));
  if ((options.last('1', 'C') ?? (terminal ? 'C' : '1')) === '1') return cells.map((cell) => `${cell.text}\n`).join('');
  return inColumns(cells, terminal?.size.cols ?? 80);
}

function* directory(self: Process, path: string, options: Given, heading: boolean): Co<string> {
  const base = self.resolve(path);
  const { files } = self.space;
  const all = options.has('a');
  const names = files.list(base).filter((name) => all || options.has('A') || !name.startsWith('.'));
  const entries = sorted(
    [...(all ? ['.', '..'] : []), ...names].map((name) => ({
      name,
      stat: files.stat(`${base}/${name}`, { followLink: options.has('L') && files.exists(`${base}/${name}`) }),
    })),
    options,
  );
  yield* self.charge(20 * entries.length);
  const blocks = entries.reduce((sum, { stat }) => sum + kilobytesOf(stat), 0);
  const total =
    isLong(options) || options.has('s') ? `total ${options.has('h') ? human(blocks * 1024) : blocks}\n` : '';
  let out = `${heading ? `${path}:\n` : ''}${total}${show(self, entries, options)}`;
  if (options.has('R'))
    for (const { name, stat } of entries)
      if (stat.kind === 'directory' && name !== '.' && name !== '..')
        out += `\n${yield* directory(self, path === '/' ? `/${name}` : `${path}/${name}`, options, true)}`;
  return out;
}

/** Lists files. */
export const main = program(function* (self) {
  const options = yield* readOptions(self, OPTIONS, { status: 2 });
  const operands = options.operands.length > 0 ? options.operands : ['.'];
  const plain: Entry[] = [];
  const directories: string[] = [];
  let status = 0;
  for (const path of operands) {
    try {
      const followLink = options.has('L') || path.endsWith('/') || (!isLong(options) && !options.has('d'));
      const stat = self.disk.stat(self.resolve(path), { followLink });
      if (stat.kind === 'directory' && !options.has('d')) directories.push(path);
      else plain.push({ name: path, stat });
    } catch (error) {
      if (!(error instanceof Errno)) throw error;
      yield* self.printError(`ls: ${errorSubject(self, 'ls', path, `cannot access '${path}'`)}: ${error.message}\n`);
      status = isBusybox(self) ? 1 : 2;
    }
  }
  let out = show(self, sorted(plain, options), options);
  const heading = operands.length > 1 || options.has('R');
  for (const path of directories.sort())
    if (permits(self.disk.stat(self.resolve(path)), self.user, 4))
      out += `${out ? '\n' : ''}${yield* directory(self, path, options, heading)}`;
    else {
      yield* self.printError(
        `ls: ${isBusybox(self) ? "can't open" : 'cannot open directory'} '${path}': Permission denied\n`,
      );
      status = isBusybox(self) ? 1 : 2;
    }
  yield* self.print(out);
  return status;
});
