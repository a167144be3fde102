import type { DiskSpace } from '../../../../lab/details/disk-space.ts';
import { fill } from '../../../words/index.ts';
import { sizeText } from '../../map/model/bytes.ts';
import { code } from '../../map/model/code.ts';
import type { HostRow } from '../../map/model/hosts.ts';
import type { HostPicture, Picture, Shape, Tone, Amount } from '../../map/model/picture.ts';
import { separateSwarms, workloadsOn } from '../../map/model/plain-picture.ts';
import { aboutHost } from '../../why/subjects.ts';
import type { DataScene, Words } from './owners.ts';

interface Disk extends DiskSpace {
  readonly row: HostRow;
  readonly isFull: boolean;
  /** The name of the task or container that has the log. */
  readonly writer: string;
}

/** In powers of ten, as `max-size` counts. */
const decimalSize = (bytes: number): string =>
  bytes < 1e9 ? `${Math.round(bytes / 1e6)}\u00a0MB` : `${(bytes / 1e9).toFixed(1)}\u00a0GB`;

/** Whether a log leaves most of the disk to everything else. */
const isContained = (limit: number | undefined, disk: number): boolean => (limit ?? Infinity) < disk / 4;

/** How full the hosts' disks are, and with what. */
export function spacePicture({ hosts, details, focus, t }: DataScene, { space: w }: Words): Picture {
  const disks = hosts.map((row): Disk => {
    const { space } = details[row.name]!;
    const writer = row.workloads.find(({ container }) => container && container.id === space.log?.containerId);
    return { ...space, row, isFull: space.used >= space.size, writer: code(writer?.name ?? '') };
  });
  const focused = disks.filter(({ row }) => focus.includes(row.name));
  const full = disks.find(({ isFull }) => isFull);
  return {
    above: separateSwarms(hosts, t),
    hosts: Object.fromEntries(disks.map((disk) => [disk.row.name, hostOf(disk, focused.length === 1, w)])),
    sentence: sentenceOf(full ?? (focused.length === 1 ? focused[0] : undefined), disks, w),
    question: full && aboutHost(full.row),
  };
}

/** @param isAboutLogs one host's trouble is its logs, whereas images pile up on all */
function hostOf(disk: Disk, isAboutLogs: boolean, w: Words['space']): HostPicture {
  const { row, size, used, images, unusedImages, log, writer, isFull } = disk;
  const part = (bytes: number, text: string, tone: Tone): Amount => ({ share: bytes / size, text, tone });
  const logged = log && (isAboutLogs || isFull) ? log : undefined;
  const isRisky = logged && !isContained(logged.limit, size);
  const [own, tone] = logged
    ? ([logged.bytes, isFull ? 'bad' : isRisky ? 'warn' : 'accent'] as const)
    : ([images, isAboutLogs ? 'quiet' : 'accent'] as const);
  const shapes: Shape[] = [
    {
      is: 'gauge',
      capacity: sizeText(size),
      label: fill(w.used, { used: sizeText(used), size: sizeText(size) }),
      amounts: [
        part(Math.max(0, Math.min(used, size) - own), '', 'quiet'),
        part(own, logged ? decimalSize(own) : sizeText(own), tone),
      ],
    },
  ];
  if (logged)
    shapes.push({
      is: 'tag',
      icon: 'file',
      text: fill(w.log, { name: writer, size: decimalSize(logged.bytes) }),
      note: logged.limit === undefined ? w.unlimited : fill(w.limit, { size: decimalSize(logged.limit) }),
      tone,
    });
  if (!isAboutLogs) {
    shapes.push({
      is: 'tag',
      icon: 'layers',
      text: sizeText(images),
      label: fill(w.images, { size: sizeText(images) }),
      tone: 'accent',
    });
    if (unusedImages > 0)
      shapes.push({ is: 'tag', icon: 'layers', text: fill(w.unusedImages, { n: unusedImages }), isDashed: true });
  }
  const workloads = workloadsOn(row, ({ container }) => ({
    isDimmed: !isAboutLogs || !container || container.id !== log?.containerId,
  }));
  return { tiers: [[workloads]], shelf: shapes };
}

function sentenceOf(subject: Disk | undefined, disks: readonly Disk[], { says }: Words['space']): string {
  if (subject) {
    const { row, size, log, writer, isFull } = subject;
    const values = { host: code(row.name), name: writer, size: decimalSize(log?.limit ?? 0) };
    if (isFull) return fill((log?.bytes ?? 0) > size / 4 ? says.filledByLog : says.full, values);
    if (log) return fill(isContained(log.limit, size) ? says.limited : says.growing, values);
    return fill(says.roomy, values);
  }
  return disks.some(({ unusedImages }) => unusedImages > 0) ? says.unusedImages : says.pruned;
}
