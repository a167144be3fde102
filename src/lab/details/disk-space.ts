import { imageBytes } from '../../emulator/host/image-bytes.ts';
import type { Machine } from '../cluster.ts';

export interface LogSpace {
  readonly containerId: string;
  readonly bytes: number;
  /** Undefined if it isn't rotated. */
  readonly limit: number | undefined;
}

/** What takes up a host's disk, in bytes. */
export interface DiskSpace {
  readonly size: number;
  readonly used: number;
  readonly images: number;
  /** The number of images that no container has. */
  readonly unusedImages: number;
  /** The largest log of a running container, if it's large enough to matter or has a limit. */
  readonly log: LogSpace | undefined;
}

/** Sizes are rounded to this, so that a recording doesn't get new details with each line of a log. */
const grain = 2 ** 20;
const rounded = (bytes: number): number => Math.round(bytes / grain) * grain;

export function spaceOf({ host, engine: { daemon } }: Machine): DiskSpace {
  const { size, used } = host.storage;
  const containers = daemon.containers.all;
  const [log] = containers
    .filter(({ running }) => running)
    .map(({ id, log: { usage } }): LogSpace => ({
      containerId: id,
      bytes: rounded(usage.bytes),
      limit: usage.limit > 0 && usage.limit < Infinity ? usage.limit : undefined,
    }))
    .filter(({ bytes, limit }) => bytes > 0 || limit !== undefined)
    .sort((a, b) => b.bytes - a.bytes);
  return {
    size,
    used: host.diskFull ? size : rounded(used),
    images: rounded(imageBytes(host)),
    unusedImages: daemon.images.all.filter((image) => !containers.some((each) => each.image === image)).length,
    log,
  };
}
