import type { Daemon } from '../daemon.ts';

const bytesOf = ({ images }: Daemon): number => {
  const layers = new Map<string, number>();
  for (const { remote } of images.all) for (const { id, size } of remote.layers) layers.set(id, size);
  return [...layers.values()].reduce((sum, size) => sum + size, 0);
};

/** Adds or removes images, and counts the space that their layers take or leave on the disk. */
export function counted<T>(daemon: Daemon, change: () => T): T {
  const before = bytesOf(daemon);
  const result = change();
  daemon.host.storage.used += bytesOf(daemon) - before;
  return result;
}
