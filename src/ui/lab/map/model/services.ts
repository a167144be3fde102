import type { ServiceView, View } from '../../../../lab/index.ts';

/** The number of service colours; the ninth service has the first colour again. */
const colours = 8;

/** Gives each service of a lab a colour, in order of creation. A service keeps its colour when others are removed. */
export function createPalette(): { of: (serviceId: string) => number; learn: (view: View) => void } {
  const known = new Map<string, number>();
  const of = (id: string): number => {
    const have = known.get(id);
    if (have !== undefined) return have;
    const next = (known.size % colours) + 1;
    known.set(id, next);
    return next;
  };
  return {
    of,
    learn: (view) => {
      for (const id of Object.keys(view.swarm?.services ?? {})) of(id);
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

/** An image's name for narrow places: `…` stands for its registry, and the tag, with its colon, is separate. */
export function shortImageName(name: string): { repository: string; tag: string } {
  const short = name.replace(/^(?:[^/]*[.:][^/]*|localhost)\//, '…/');
  const tag = /:[^/]*$/.exec(short)?.[0] ?? '';
  return { repository: short.slice(0, short.length - tag.length), tag };
}
