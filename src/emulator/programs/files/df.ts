import { Errno, tmpfsSize, type FileSystem, type MountEntry, type Process, type Stat } from '../../host/index.ts';
import type { Co } from '../../sim/index.ts';
import { human, tenths } from '../../text/size.ts';
import { isBusybox } from '../shared/busybox.ts';
import { byteCount } from '../shared/byte-count.ts';
import { kilobytesOf } from '../shared/disk-usage.ts';
import { Failure, oneOf, program, readOptions } from '../shared/options.ts';
import { below } from '../shared/paths.ts';

/** A file system in kilobytes, or in inodes. */
interface Row {
  readonly mount: MountEntry;
  readonly size: number;
  readonly used: number;
}

/** The attributes of a file and of all files below it. */
function statsBelow(files: FileSystem, path: string): Stat[] {
  const stat = files.stat(path, { followLink: false });
  return [
    stat,
    ...(stat.kind === 'directory' ? files.list(path).flatMap((name) => statsBelow(files, below(path, name))) : []),
  ];
}

function rowOf({ host, space }: Process, mount: MountEntry, inodes: boolean): Row {
  const { storage, diskFull, memory } = host;
  if (mount.type === 'tmpfs') {
    const stats = statsBelow(space.files, mount.target);
    if (inodes) return { mount, size: Math.floor(memory / 8192), used: stats.length };
    const used = stats.reduce((sum, stat) => sum + (stat.kind === 'directory' ? 0 : kilobytesOf(stat)), 0);
    return { mount, size: Math.floor((tmpfsSize(mount) ?? memory / 2) / 1024), used };
  }
  // ext4 has an inode for every 16 KiB. Only the files that exist in the emulator are counted.
  if (inodes) return { mount, size: storage.size / 16_384, used: statsBelow(host.root.files, '/').length };
  const size = storage.size / 1024;
  return { mount, size, used: diskFull ? size : Math.ceil(storage.used / 1024) };
}

/** The mounts to print: those that contain the operands, or all. coreutils prints each device only once. */
function* chosenMounts(self: Process, name: string, operands: readonly string[]): Co<MountEntry[]> {
  const { files } = self.space;
  const busybox = isBusybox(self);
  if (operands.length === 0) {
    const real = files.mounts.filter(({ type, target }) => !['proc', 'sysfs'].includes(type) && files.exists(target));
    if (busybox) return real;
    const shortest = (mount: MountEntry): boolean =>
      mount.type === 'tmpfs' ||
      !real.some((other) => other.source === mount.source && other.target.length < mount.target.length);
    return real.filter(shortest);
  }
  const found: MountEntry[] = [];
  for (const path of operands) {
    try {
      const real = files.realpath(self.resolve(path));
      const holds = ({ target }: MountEntry): boolean =>
        target === '/' || real === target || real.startsWith(`${target}/`);
      const [deepest] = files.mounts.filter(holds).sort((a, b) => b.target.length - a.target.length);
      if (deepest) found.push(deepest);
    } catch (error) {
      if (!(error instanceof Errno)) throw error;
      yield* self.printError(`${name}: ${path}: ${busybox ? "can't find mount point" : error.message}\n`);
    }
  }
  return found;
}

/** Prints the free space of the mounted file systems. */
export const main = program(function* (self, name) {
  const options = yield* readOptions(
    self,
    'h|human-readable k m B|block-size= i|inodes T|print-type P|portability t|type= x|exclude-type= output=?',
    {
      // No file system is remote.
      inert: 'l|local',
      notInBusybox: 'output x',
    },
  );
  const mounts = yield* chosenMounts(self, name, options.operands);
  const rows = mounts
    .filter(
      ({ type }) => !options.values('x').includes(type) && (!options.has('t') || options.values('t').includes(type)),
    )
    .map((mount) => rowOf(self, mount, options.has('i')));
  if (rows.length === 0 && mounts.length > 0) throw new Failure('no file systems processed');
  const unit = options.last('h', 'k', 'm', 'B') ?? 'k';
  const block = unit === 'B' ? options.value('B')! : unit === 'm' ? '1M' : '1K';
  const bytes = byteCount(block);
  if (!bytes) throw new Failure(`invalid -B argument '${block}'`);
  const suffix = /^\d/.test(block) ? '' : block;
  const busybox = isBusybox(self);
  const cell = (count: number): string => {
    const amount = options.has('i') ? count : count * 1024;
    if (unit === 'h') return busybox ? tenths(amount, true) : human(amount);
    return options.has('i') ? String(count) : `${Math.ceil(amount / bytes)}${suffix}`;
  };
  const free = (unit === 'h' && !busybox) || options.has('output') ? 'Avail' : 'Available';
  let titles = [unit === 'h' ? 'Size' : `${suffix && 1}${block}-blocks`, 'Used', free, 'Use%'];
  if (options.has('P') && unit !== 'h') titles = [`${bytes}-blocks`, 'Used', free, 'Capacity'];
  if (options.has('i')) titles = busybox ? titles.with(0, 'Inodes') : ['Inodes', 'IUsed', 'IFree', 'IUse%'];
  const fields =
    options
      .value('output')
      ?.split(',')
      .map((field) => oneOf(field, FIELDS, '--output=')) ??
    FIELDS.filter((field) => field !== 'fstype' || options.has('T'));
  if (rows.length > 0) yield* self.print((busybox ? fixedTable : fittedTable)(rows, { cell, titles, fields }));
  return Number(mounts.length < options.operands.length);
});

const FIELDS = ['source', 'fstype', 'size', 'used', 'avail', 'pcent', 'target'] as const;

interface Shape {
  readonly cell: (count: number) => string;
  /** Those of the four columns with numbers. */
  readonly titles: readonly string[];
  readonly fields: readonly (typeof FIELDS)[number][];
}

const percent = ({ used, size }: Row): number => (size === 0 ? 0 : Math.ceil((used / size) * 100));

/** BusyBox's columns have fixed widths. A longer device name has a separate line. */
function fixedTable(rows: readonly Row[], { cell, titles, fields }: Shape): string {
  const types = fields.includes('fstype');
  const lines = rows.map((row) => {
    const { source, type, target } = row.mount;
    const device = source.length > 20 ? `${source}\n${' '.repeat(20)}` : source.padEnd(20);
    const numbers = [row.size, row.used, row.size - row.used].map((kb) => cell(kb).padStart(9)).join(' ');
    return `${device}${types ? ` ${type.padEnd(10)}` : ''} ${numbers} ${String(percent(row)).padStart(3)}% ${target}\n`;
  });
  const unit = titles[0]!.padStart(9).padEnd(15);
  return `Filesystem           ${types ? 'Type       ' : ''}${unit}Used Available ${titles[3]!} Mounted on\n${lines.join('')}`;
}

/** Like coreutils, makes columns as wide as their widest cell. */
function fittedTable(rows: readonly Row[], { cell, titles, fields }: Shape): string {
  const table = [
    ['Filesystem', 'Type', ...titles, 'Mounted on'],
    ...rows.map((row) => [
      row.mount.source,
      row.mount.type,
      cell(row.size),
      cell(row.used),
      cell(row.size - row.used),
      `${percent(row)}%`,
      row.mount.target,
    ]),
  ];
  const least = [14, 4, 5, 5, 5, 4, 0];
  const width = (i: number): number => Math.max(least[i] ?? 0, ...table.map((row) => row[i]?.length ?? 0));
  return table
    .map((row) => {
      const cells = row.map((text, i) => (i === 6 ? text : i < 2 ? text.padEnd(width(i)) : text.padStart(width(i))));
      return `${fields.map((field) => cells[FIELDS.indexOf(field)]).join(' ')}\n`;
    })
    .join('');
}
