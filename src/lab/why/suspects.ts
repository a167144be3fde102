import { minute } from '../../emulator/sim/index.ts';
import { inRole, lastInputOf, latestFirst, type Cause } from './cause.ts';
import { fileChangesFor } from './containers.ts';
import { namesakes } from './discovery.ts';
import { hasFailed } from './entries.ts';
import { whoStarted } from './hosts.ts';
import { skipSince } from './inputs.ts';
import type { Past } from './past.ts';
import { whoSet } from './settings.ts';
import { otherVolume } from './tasks.ts';

const mostSuspects = 2;

/** The last time that a load balancer had forgotten one of a container's connections, if a request failed over it. */
export function expiredConnection(past: Past, containerId: string): Cause[] {
  const entry = past.last('expired', containerId);
  if (!entry?.parent || !hasFailed(entry.parent)) return [];
  const facts = {
    client: past.containerName(containerId),
    host: past.last('container', containerId)?.host ?? containerId,
    idle: Math.round(entry.idle / minute),
    limit: Math.round(entry.timeout / minute),
  };
  return [past.at(entry).event('balancer.expired', facts, skipSince(past.at(entry), entry.at - entry.idle))];
}

function changesTo(past: Past, containerId: string): Cause[] {
  const container = past.last('container', containerId);
  if (!container) return [];
  const task = past.taskIn(containerId);
  const ofTask = task ? [...namesakes(past, task), ...otherVolume(past, task)] : [];
  const image = task ? whoSet(past.atCreationOf(task), task.serviceId, /^Image/) : [];
  return [...ofTask, ...fileChangesFor(past, container), ...whoStarted(past, containerId), ...image];
}

/**
 * The latest changes to some containers. The emulator doesn't record what goes on inside a program, so this is as far as
 * a chain can go when one gives a wrong answer.
 */
export function suspects(past: Past, containerIds: readonly string[]): Cause[] {
  const ids = [...new Set(containerIds)];
  const changes = [
    ...ids.flatMap((id) => expiredConnection(past, id)),
    ...latestFirst(ids.flatMap((id) => changesTo(past, id))),
  ];
  const distinct = changes.filter(
    (change, n) =>
      n === 0 || (change.event?.kind !== 'service.created' && lastInputOf(change) !== lastInputOf(changes[n - 1]!)),
  );
  return inRole('suspect', distinct.slice(0, mostSuspects));
}
