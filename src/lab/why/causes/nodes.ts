import type { Node } from '../../../emulator/swarm/objects.ts';
import { swarmPort } from '../../../emulator/swarm/rpc.ts';
import { labelNamed, factsOf, matches, type Constraint } from '../../../emulator/swarm/scheduler/constraint.ts';
import { allOf, anyOf, inRole, type Cause } from '../cause.ts';
import { whyAbsent, whySeparated } from './hosts.ts';
import { byInput, withRepeats } from './inputs.ts';
import { seconds, type Past } from '../past.ts';
import { managersOf, whyUnreachable } from './quorum.ts';

/** Why a node's heartbeats don't reach the leader. Each cause is enough by itself. */
export function whySilent(past: Past, node: Node): Cause[] {
  const host = past.hostOf(node.id);
  const all = managersOf(past, node);
  const managers = all[0] === node.id ? [] : all.filter((id) => id !== node.id);
  // Any manager passes a session on to the leader.
  const ways = managers.map((id) =>
    anyOf([
      ...whyUnreachable(past, host, id),
      ...(id === managers[0] ? [] : whyUnreachable(past, past.hostOf(id), managers[0]!)),
    ]),
  );
  const isCutOff = ways.length > 0 && ways.every((causes) => causes.length > 0);
  return [...whyAbsent(past, host, node.id), ...(isCutOff ? [allOf(ways.flat())] : [])];
}

/** Why a node is Down or Unknown. */
export function whyNotReady(past: Past, node: Node): Cause[] {
  if (node.status.state === 'ready') return [];
  const version = past.lastChange('node', node.id, ({ status }) => status.state)!;
  const then = past.at(version);
  const facts = { host: past.hostOf(node.id), node: node.id };
  const silent = then.last('silent', node.id);
  if (node.status.state !== 'down' || !silent)
    return [then.event('dispatcher.unknown', facts, anyOf(whySilent(past, node)), { host: version.leader })];
  // The fault may be over, while the node is still waiting to reconnect.
  const moments = [past, past.at(silent), past.at(silent).earlier(silent.silence / 2)];
  const causes =
    moments.map((each) => whySilent(each, node)).find((each) => each.length > 0) ??
    // Another manager was within reach, but the node didn't switch to it in time.
    whySeparated(then, facts.host, version.leader, swarmPort);
  return [
    then.event('dispatcher.down', { ...facts, seconds: seconds(silent.silence) }, then.orUnknown(anyOf(causes)), {
      host: version.leader,
    }),
  ];
}

export function whoSetAvailability(past: Past, { id, spec }: Node): Cause {
  const version = past.lastChange('node', id, (node) => node.spec.Availability)!;
  const change = byInput(past, version, 'node.availability', {
    host: past.hostOf(id),
    availability: spec.Availability,
  });
  return withRepeats(past, version, change, [`--availability ${spec.Availability}`]);
}

/**
 * Why a node takes no tasks. Each cause is enough by itself.
 * @param states the availabilities that count. A paused node keeps the tasks that it has.
 */
export function whyUnavailable(past: Past, nodeId: string, states = ['drain', 'pause']): Cause[] {
  const version = past.versions('node', nodeId).at(-1);
  if (!version) return [];
  const node = version.change.after;
  if (!node) return [byInput(past, version, 'node.removed', { host: past.hostOf(nodeId) })];
  // A node that was paused and then drained is unavailable for either reason.
  const since = past.lastChange('node', nodeId, ({ spec }) => states.includes(spec.Availability))!;
  const earlier =
    since.change.after!.spec.Availability === node.spec.Availability
      ? []
      : [whoSetAvailability(past.at(since), since.change.after!)];
  return [
    ...whyNotReady(past, node),
    ...(states.includes(node.spec.Availability) ? [whoSetAvailability(past, node), ...earlier] : []),
  ];
}

/** Empty if a node has the role with which it joined. */
export function whoSetRole(past: Past, nodeId: string): Cause[] {
  const version = past.lastChange('node', nodeId, ({ spec }) => spec.Role);
  return version?.change.before
    ? [byInput(past, version, 'node.role', { host: past.hostOf(nodeId), role: version.change.after!.spec.Role })]
    : [];
}

/** The change of a node's label or role since which it meets a constraint, or fails it. Empty if it always has. */
export function whoChangedMatch(past: Past, nodeId: string, constraint: Constraint): Cause[] {
  const version = past.lastChange('node', nodeId, (node) => matches(constraint, node));
  const { before, after } = version?.change ?? {};
  if (!version || !before?.description || !after) return [];
  const host = past.hostOf(nodeId);
  if (before.role !== after.role) return whoSetRole(past.at(version), nodeId);
  const value = labelNamed(constraint.key)?.(factsOf(after));
  if (value === undefined || before.spec === after.spec) return [];
  const name = constraint.key.replace(/^node\.labels\./i, '');
  const label = value ? `${name}=${value}` : name;
  const change = byInput(past, version, value ? 'node.labeled' : 'node.unlabeled', { host, label });
  return [withRepeats(past, version, change, [label])];
}

/** How a node last became able to take tasks: by joining, by coming back, or by being made active. */
export function whyAvailable(past: Past, node: Node): Cause[] {
  const version = past.lastChange(
    'node',
    node.id,
    ({ status, spec }) => status.state !== 'down' && spec.Availability === 'active',
  )!;
  const { before } = version.change;
  const host = past.hostOf(node.id);
  if (!before) return [byInput(past, version, 'node.joined', { host })];
  if (before.spec.Availability !== 'active') return [whoSetAvailability(past, node)];
  const absence = whyNotReady(past.at({ ...version, order: version.order - 1 }), before);
  return [past.at(version).event('node.ready', { host }, inRole('context', absence))];
}

/** The other listed nodes that a node's host has been. */
export const formerNodesOf = (past: Past, { id }: Node): Node[] =>
  past.list('node').filter((other) => other.id !== id && past.hostOf(other.id) === past.hostOf(id));
