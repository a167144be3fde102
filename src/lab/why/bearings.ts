import type { Micros } from '../../emulator/sim/index.ts';
import { KEPT } from '../view/requests.ts';
import type { Entry } from './entries.ts';
import type { Past } from './past.ts';
import type { ChainEvent } from './types.ts';

/* What a diagram needs to find an answer's events in the lab. */

/** The view's entry for a call. Undefined while it's under way, or if its program doesn't report it. */
export function requestOf(past: Past, call: Entry): ChainEvent['request'] {
  const ends = past.all('request', 'view');
  const index = ends.findLastIndex(({ parent }) => parent === call);
  const end = ends[index];
  return end && { id: end.requestId, endedAt: end.at, isInView: ends.length - index <= KEPT.least };
}

/** The name of the service that an event is about. */
export function serviceOf(
  past: Past,
  { facts, taskId = '' }: Pick<ChainEvent, 'facts' | 'taskId'>,
): string | undefined {
  const name = facts['service'] ?? past.known('task', taskId)?.serviceName;
  return typeof name === 'string' && name ? name : undefined;
}

/** When the swarm's objects, a host or a link last changed. */
export function lastChangeIn(past: Past): Micros {
  const ids = [...past.recording.objects.values()].flatMap((each) => [...each]);
  const kinds = ['power', 'engine', 'membership', 'rules'] as const;
  const changes = [
    ...ids.map((id) => past.last('version', id)),
    ...[...past.machines.keys()].flatMap((host) => kinds.map((kind) => past.last(kind, host))),
    ...[...past.recording.hosts.keys()].map((nodeId) => past.last('raft', nodeId)),
    ...(['link', 'link.quality', 'nic'] as const).map((type) => past.inputs(type).at(-1)),
  ];
  return changes.reduce((latest, change) => Math.max(latest, change?.at ?? 0), 0);
}
