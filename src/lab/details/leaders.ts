import type { ManagerDisk } from '../../emulator/swarm/node/disk.ts';
import type { Internals } from '../../emulator/swarm/node/internals.ts';
import type { Cluster } from '../cluster.ts';

export type LeaderInternals = Internals & ManagerDisk;

/** The leader of each swarm that has one, by the swarm's ID. One that hasn't noticed its successor yet is left out. */
export function leadersOf({ machines }: Cluster): Map<string, LeaderInternals> {
  const leaders = new Map<string, LeaderInternals>();
  for (const { engine } of machines.values()) {
    const { internals } = engine.member;
    const { disk, dispatcher } = internals;
    if (!dispatcher || !disk?.manager) continue;
    const { clusterId } = disk.identity;
    if (disk.manager.log.term > (leaders.get(clusterId)?.log.term ?? -1))
      leaders.set(clusterId, { ...internals, ...disk.manager });
  }
  return leaders;
}
