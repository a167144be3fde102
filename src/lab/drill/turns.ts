import type { Cluster } from '../cluster.ts';
import type { DrillView } from './types.ts';

/** The nodes for which a drill with `each` takes place. */
export function turnsOf(cluster: Cluster): string[] {
  const up = [...cluster.machines.values()].filter(({ host }) => host.powered);
  const nodes = up.filter(({ engine }) => engine.member.internals.disk);
  // Otherwise a site without a swarm would pass untested.
  return (nodes.length > 0 ? nodes : up).map(({ host }) => host.name);
}

/** Whether it went so badly that no allowance would cover it, and later turns needn't take place. */
export const hasBrokenDown = ({ end, failed }: DrillView): boolean =>
  !end || failed !== undefined || end.failure !== undefined;

/** A turn without any event is that of the host that is spared. */
export const isWorse = (one: DrillView, other: DrillView): boolean =>
  hasBrokenDown(one) ||
  other.event === undefined ||
  (one.lost === other.lost ? one.noticed > other.noticed : one.lost > other.lost);
