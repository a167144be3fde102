import { Cached } from './cached.ts';
import type { FaultsView } from './view.ts';
import type { Cluster } from '../cluster.ts';

/**
 * Returns a function that reads the faults that the user has injected. It returns the same object until one changes.
 */
export function faultsOf({ fabric, machines, registry, hostAdded }: Cluster): () => FaultsView {
  const hosts = [...machines.values()].map(({ host }) => host);
  hostAdded.subscribe(({ host }) => hosts.push(host));
  const view = new Cached((): FaultsView => {
    const { reachable, slowness } = registry;
    return {
      links: fabric.faults.map((lane) => ({ ...lane })),
      fullDisks: hosts.filter(({ diskFull }) => diskFull).map(({ name }) => name),
      clocks: Object.fromEntries(
        hosts.filter(({ clockSkew }) => clockSkew !== 0).map(({ name, clockSkew }) => [name, clockSkew]),
      ),
      registry: { reachable, slowness },
    };
  });
  return () => {
    const parts: unknown[] = [fabric.faults, registry.reachable, registry.slowness];
    for (const { diskFull, clockSkew } of hosts) parts.push(diskFull, clockSkew);
    return view.of(parts);
  };
}
