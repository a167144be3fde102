import type { ServiceView, View } from '../../../../lab/index.ts';

/** The number of service colours; the ninth service has the first colour again. */
const colours = 8;

/**
 * Gives each service of a lab a color, in order of creation. The color goes with the name, so a service keeps it when
 * others are removed, and when it's created again.
 */
export function createPalette(): { of: (serviceIdOrName: string) => number; learn: (view: View) => void } {
  const byName = new Map<string, number>();
  const byId = new Map<string, number>();
  const assign = (id: string, name: string): number => {
    if (!byName.has(name)) byName.set(name, (byName.size % colours) + 1);
    byId.set(id, byName.get(name)!);
    return byName.get(name)!;
  };
  return {
    of: (id) => byId.get(id) ?? assign(id, id),
    learn: ({ swarm, otherSwarms = [] }) => {
      for (const each of [swarm, ...otherSwarms])
        for (const { id, name } of Object.values(each?.services ?? {})) assign(id, name);
    },
  };
}

export type Palette = ReturnType<typeof createPalette>;

const underWay = new Set(['updating', 'paused', 'rollback_started', 'rollback_paused']);

/** Whether a service has old and new tasks side by side: only then does the map tell versions apart. */
export function isUpdating(service: ServiceView | undefined): boolean {
  return service?.update !== undefined && underWay.has(service.update.state);
}

/** An image's name without its digest. */
export function imageName(image: string): string {
  return image.split('@')[0] ?? image;
}

const longestRepository = 20;

/**
 * An image's name for narrow places: `…` stands for its registry or the start of a long name, and the tag, with its
 * colon, is separate.
 */
export function shortImageName(name: string): { repository: string; tag: string } {
  const short = name.replace(/^(?:[^/]*[.:][^/]*|localhost)\//, '…/');
  const tag = /:[^/]*$/.exec(short)?.[0] ?? '';
  const repository = short.slice(0, short.length - tag.length);
  return {
    repository: repository.length > longestRepository ? repository.replace(/^.*(?=[/_])/, '…') : repository,
    tag,
  };
}
