import { minute } from '../../../emulator/sim/index.ts';
import { inRole, lastInputOf, latestFirst, type Cause } from '../cause.ts';
import { fileChangesFor } from './containers.ts';
import { namesakes } from './discovery.ts';
import { hasFailed } from '../entries.ts';
import { whoStarted } from './hosts.ts';
import { skipSince } from './inputs.ts';
import type { Past } from '../past.ts';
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

/** The first container in a row of replacements that logged a line. No later update can be what started that. */
function firstToLog(past: Past, containerId: string, line: string | undefined): string {
  const previous = past.last('successor', past.taskIn(containerId)?.id ?? '')?.previous;
  const id = past.last('container', previous?.id ?? '')?.about;
  return line && id && past.recording.logs.get(id)?.includes(line) ? firstToLog(past, id, line) : containerId;
}

function changesTo(past: Past, containerId: string, line: string | undefined): Cause[] {
  const container = past.last('container', containerId);
  if (!container) return [];
  const task = past.taskIn(containerId);
  const ofTask = task ? [...namesakes(past, task), ...otherVolume(past, task)] : [];
  const image = task ? whoSet(past.atCreationOf(task), task.serviceId, /^Image/) : [];
  return [
    ...ofTask,
    ...fileChangesFor(past, container),
    ...whoStarted(past, firstToLog(past, containerId, line)),
    ...image,
  ];
}

/**
 * The latest changes to some containers. The emulator doesn't record what goes on inside a program, so this is as far as
 * a chain can go when one gives a wrong answer.
 * @param line what one of them logged about it
 */
export function suspects(past: Past, containerIds: readonly string[], line?: string): Cause[] {
  const ids = [...new Set(containerIds)];
  const changes = [
    ...ids.flatMap((id) => expiredConnection(past, id)),
    ...latestFirst(ids.flatMap((id) => changesTo(past, id, line))),
  ];
  const distinct = changes.filter(
    (change, n) =>
      n === 0 || (change.event?.kind !== 'service.created' && lastInputOf(change) !== lastInputOf(changes[n - 1]!)),
  );
  return inRole('suspect', distinct.slice(0, mostSuspects));
}
