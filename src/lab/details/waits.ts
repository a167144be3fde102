import type { Wait } from '../../emulator/swarm/wait.ts';
import type { Cluster } from '../cluster.ts';
import { leadersOf } from './leaders.ts';

export interface HeartbeatDetails {
  /** From each node's last heartbeat until the leader will mark it as down, by the node's ID. */
  readonly heartbeats: Readonly<Record<string, Wait>>;
  /** The nodes whose next heartbeat is overdue. The page can't tell, because its view may be newer than these details. */
  readonly overdue: readonly string[];
}

/** Merges the leaders' waits, and puts them on the view's clock. */
export function waitsById({ clock }: Cluster, waits: (ReadonlyMap<string, Wait> | undefined)[]): Record<string, Wait> {
  const skipped = clock.now - clock.steady;
  return Object.fromEntries(
    waits.flatMap((each = new Map<string, Wait>()) =>
      [...each].map(([id, { from, until }]) => [id, { from: from + skipped, until: until + skipped }]),
    ),
  );
}

export function readHeartbeats(cluster: Cluster): HeartbeatDetails {
  const heartbeats = waitsById(
    cluster,
    [...leadersOf(cluster).values()].map(({ dispatcher }) => dispatcher!.heartbeatWaits),
  );
  // A node is given three periods, and its next heartbeat is due after one.
  const isOverdue = ({ from, until }: Wait): boolean => cluster.clock.now - from > 0.42 * (until - from);
  return { heartbeats, overdue: Object.keys(heartbeats).filter((id) => isOverdue(heartbeats[id]!)) };
}
