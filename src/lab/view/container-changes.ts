import type { Machine } from '../cluster.ts';
import { diff } from './patch.ts';
import type { ContainerView, Patch, View } from './view.ts';

/**
 * Returns a function that finds what has changed in a host's containers since its last call. It looks only at those
 * that may have changed.
 *
 * @param published the containers that the first patches are based on
 */
export function containerChangesOf({ host, engine }: Machine, published: View['containers']): () => Patch[] {
  const known = new Map(Object.entries(published).filter(([, view]) => view.host === host.name));
  let wasOn = false;
  const put = (id: string, view: ContainerView | undefined): Patch[] => {
    const before = known.get(id);
    if (view) known.set(id, view);
    else known.delete(id);
    return diff(before, view, ['containers', id]);
  };
  return () => {
    const isOn = host.powered;
    // The containers of a host without power are not shown.
    const facts =
      isOn && wasOn
        ? engine.touchedContainers()
        : new Map([
            ...[...known.keys()].map((id) => [id, undefined] as const),
            ...(isOn ? engine.containers() : []).map((each) => [each.id, each] as const),
          ]);
    wasOn = isOn;
    if (facts.size === 0) return [];
    return [...facts].flatMap(([id, each]) => put(id, each && { ...each, host: host.name }));
  };
}
