import { groupBy } from '../../../emulator/swarm/group.ts';
import { terminal } from '../../../emulator/swarm/states.ts';
import type { Cause } from '../cause.ts';
import type { Past } from '../past.ts';
import { whoSet } from './settings.ts';

/** Why the allocator has no address for a task, service or node; empty if it has never lacked one. */
export function whyNoAddress(past: Past, id: string): Cause[] {
  const entry = past.last('no-address', id);
  if (!entry) return [];
  const then = past.at(entry);
  const { network } = entry;
  const holders = then
    .list('task')
    .filter((task) => !terminal(task) && task.networks.some((each) => each.network.id === network.id));
  const [most = []] = [...groupBy(holders, ({ serviceId }) => serviceId).values()].sort((a, b) => b.length - a.length);
  const facts = { network: network.spec.Name, subnet: network.ipam?.subnet ?? '', tasks: holders.length };
  return [
    then.event('allocator.exhausted', facts, whoSet(then, most[0]?.serviceId ?? '', /^(Replicas|Networks)/), {
      host: then.leaderOf({ id }),
    }),
  ];
}
