import type { Host } from './types.ts';

/** The space that a host's images take. Shared layers count once. */
export function imageBytes({ storage }: Host): number {
  const layers = new Map<string, number>();
  for (const { remote } of storage.images?.all ?? []) for (const { id, size } of remote.layers) layers.set(id, size);
  return [...layers.values()].reduce((sum, size) => sum + size, 0);
}
