import { rootOf, sizeBelow, type Inode } from './inode.ts';
import type { MountEntry } from './file-types.ts';

/** Bytes of a page of memory: the files of a tmpfs take whole pages. */
export const PAGE = 4096;

const pagesFor = (length: number): number => Math.ceil(length / PAGE);

const pagesBelow = (node: Inode): number => sizeBelow(node, pagesFor);

/** The bytes that a tmpfs may hold; undefined for other mounts, and for a tmpfs without a `size` option. */
export function tmpfsSize({ type, options = '' }: MountEntry): number | undefined {
  const kilobytes = type === 'tmpfs' ? /\bsize=(\d+)k/.exec(options)?.[1] : undefined;
  return kilobytes === undefined ? undefined : Number(kilobytes) * 1024;
}

/** How long a file can become when `wanted` characters are asked for: less if its tmpfs fills up. */
export function roomFor(mount: MountEntry, file: Inode, wanted: number): number {
  const size = tmpfsSize(mount);
  if (size === undefined || pagesFor(wanted) <= pagesBelow(file)) return wanted;
  const free = Math.max(0, pagesFor(size) - pagesBelow(rootOf(mount.tree)));
  return Math.min(wanted, (pagesBelow(file) + free) * PAGE);
}
