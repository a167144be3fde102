import type { Micros } from '../../emulator/sim/index.ts';
import type { Cluster } from '../cluster.ts';
import { leadersOf } from '../details/leaders.ts';
import type { Mishap } from './types.ts';

/** A service that doesn't run what was deployed at some time, because its update has paused or been rolled back. */
export function abandonedUpdate(cluster: Cluster, since: Micros): Mishap | undefined {
  for (const { store } of leadersOf(cluster).values())
    for (const { spec, updateStatus } of store.all('service')) {
      const { state = '', startedAt = 0 } = updateStatus ?? {};
      if (startedAt >= since && /^(rollback_|paused)/.test(state))
        return { is: state === 'paused' ? 'paused' : 'rolledBack', name: spec.Name };
    }
  return undefined;
}
