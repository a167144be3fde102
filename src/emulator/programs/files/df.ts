import { Errno, tmpfsSize, type MountEntry, type Process } from '../../host/index.ts';
import type { Co } from '../../sim/index.ts';
import { human, tenths } from '../../text/size.ts';
import { diskUsage } from '../shared/disk-usage.ts';
import { isBusybox } from '../shared/busybox.ts';
import { getopt, program } from '../shared/options.ts';

/** A file system in kilobytes. */
interface Row {
  readonly mount: MountEntry;
  readonly size: number;
  readonly used: number;
}

function* rowOf(self: Process, mount: MountEntry): Co<Row> {
  const { storage, diskFull } = self.host;
  if (mount.type !== 'tmpfs') {
    const size = storage.size / 1024;
    return { mount, size, used: diskFull ? size : Math.ceil(storage.used / 1024) };
  }
  const size = Math.floor((tmpfsSize(mount) ?? self.host.memory / 2) / 1024);
  const { kind } = self.space.files.stat(mount.target);
  // The size of a tmpfs does not include its top directory and devices.
  const used =
    kind === 'directory' ? yield* contents(self, mount.target) : yield* diskUsage(self, mount.target, ignore);
  return { mount, size, used };
}

function* ignore(): Co<void> {
  // Ignore the sizes of directories, which df does not print.
}

function* contents(self: Process, directory: string): Co<number> {
  let size = 0;
  for (const name of self.space.files.list(directory)) {
    const { kind } = self.space.files.stat(`${directory}/${name}`, { followLink: false });
    if (kind !== 'device')
      size += (yield* diskUsage(self, `${directory}/${name}`, ignore)) - (kind === 'directory' ? 4 : 0);
  }
  return size;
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
  const options = getopt(self.argv, 'hTkiPaB:m', { 'human-readable': 'h', 'print-type': 'T', all: 'a' });
  const mounts = yield* chosenMounts(self, name, options.operands);
  const rows: Row[] = [];
  for (const mount of mounts) rows.push(yield* rowOf(self, mount));
  const shape = { human: options.has('h'), types: options.has('T') };
  if (rows.length > 0) yield* self.print((isBusybox(self) ? fixedTable : fittedTable)(rows, shape));
  return Number(mounts.length < options.operands.length);
});

interface Shape {
  readonly human: boolean;
  readonly types: boolean;
}

const percent = ({ used, size }: Row): number => (size === 0 ? 0 : Math.ceil((used / size) * 100));

/** BusyBox's columns have fixed widths. A longer device name has a separate line. */
function fixedTable(rows: readonly Row[], { human: h, types }: Shape): string {
  const cell = (kb: number): string => (h ? tenths(kb * 1024, true) : String(kb));
  const lines = rows.map((row) => {
    const { source, type, target } = row.mount;
    const device = source.length > 20 ? `${source}\n${' '.repeat(20)}` : source.padEnd(20);
    const numbers = [row.size, row.used, row.size - row.used].map((kb) => cell(kb).padStart(9)).join(' ');
    return `${device}${types ? ` ${type.padEnd(10)}` : ''} ${numbers} ${String(percent(row)).padStart(3)}% ${target}\n`;
  });
  const unit = (h ? '     Size' : '1K-blocks').padEnd(15);
  return `Filesystem           ${types ? 'Type       ' : ''}${unit}Used Available Use% Mounted on\n${lines.join('')}`;
}

/** Like coreutils, makes columns as wide as their widest cell. */
function fittedTable(rows: readonly Row[], { human: h, types }: Shape): string {
  const cell = (kb: number): string => (h ? (kb === 0 ? '0' : human(kb * 1024)) : String(kb));
  const table = [
    ['Filesystem', 'Type', h ? 'Size' : '1K-blocks', 'Used', h ? 'Avail' : 'Available', 'Use%', 'Mounted on'],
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
  const least = [14, 4, h ? 5 : 0, h ? 5 : 0, h ? 5 : 0, 4, 0];
  const width = (i: number): number => Math.max(least[i] ?? 0, ...table.map((row) => row[i]?.length ?? 0));
  return table
    .map((row) => {
      const cells = row.map((text, i) => (i === 6 ? text : i < 2 ? text.padEnd(width(i)) : text.padStart(width(i))));
      return `${cells.filter((_, i) => types || i !== 1).join(' ')}\n`;
    })
    .join('');
}
