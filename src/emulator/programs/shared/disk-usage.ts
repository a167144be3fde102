import type { Stat } from '../../host/index.ts';

/** The kilobytes that a file takes, in blocks of 4 KiB. */
export const kilobytesOf = ({ kind, size }: Stat): number => (kind === 'symlink' ? 0 : Math.ceil(size / 4096) * 4);
