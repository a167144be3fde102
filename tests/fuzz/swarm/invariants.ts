import type { Change, Node, Task } from '../../../src/emulator/swarm/index.ts';
import { matches, parseConstraints } from '../../../src/emulator/swarm/scheduler/constraint.ts';
import { modeOf } from '../../../src/emulator/swarm/service.ts';
import { active, before, terminal } from '../../../src/emulator/swarm/states.ts';
import type { Ledger } from './ledger.ts';

/* Conditions that hold after every commit. */

class InvariantViolation extends Error {}

function check(condition: boolean, text: () => string): void {
  if (!condition) throw new InvariantViolation(text());
}

/** Whether a task is assigned to a node and has not ended. */
export const isPlaced = (task: Task): boolean =>
  task.nodeId !== '' && !before(task.status.state, 'assigned') && !terminal(task);

const name = (task: Task): string => `task ${task.id} (${task.serviceName}.${String(task.slot)})`;

export const meetsConstraints = (expressions: readonly string[] | undefined, node: Node): boolean =>
  parseConstraints(expressions).every((constraint) => matches(constraint, node));

export const hostPorts = (task: Task): string[] =>
  (task.endpoint?.spec.Ports ?? [])
    .filter(({ PublishMode, PublishedPort }) => PublishMode === 'host' && PublishedPort)
    .map(({ Protocol = 'tcp', PublishedPort = 0 }) => `${Protocol}/${String(PublishedPort)}`);

/** Checks a change of a task: states only move forward, the node never changes and must be suitable. */
function checkTask(ledger: Ledger, old: Task | undefined, task: Task): void {
  if (old) {
    const path = `${old.desiredState}/${old.status.state} → ${task.desiredState}/${task.status.state}`;
    check(!before(task.desiredState, old.desiredState), () => `desired state of ${name(task)} went back: ${path}`);
    check(!before(task.status.state, old.status.state), () => `state of ${name(task)} went back: ${path}`);
    check(old.nodeId === '' || old.nodeId === task.nodeId, () => `${name(task)} changed its node`);
  }
  if (!old) checkCreation(ledger, task);
  if (isPlaced(task) && !(old && isPlaced(old))) checkPlacement(ledger, task);
}

/**
 * Checks that a global service gets no task on a drained node. Only an update that has no old task to stop first doesn't
 * look at the node again (recording 176).
 */
function checkCreation(ledger: Ledger, task: Task): void {
  const { serviceId, nodeId } = task;
  if (task.jobIteration !== undefined || ledger.hasUsedStartFirst(serviceId) || ledger.hasLimitedRestarts(serviceId))
    return;
  check(
    ledger.tables.node.get(nodeId)?.spec.Availability !== 'drain',
    () => `${name(task)} was created on a drained node`,
  );
}

/** Checks the node that the scheduler chose for a task. */
function checkPlacement(ledger: Ledger, task: Task): void {
  const node = ledger.tables.node.get(task.nodeId);
  if (!node) return;
  check(
    meetsConstraints(task.spec.Placement?.Constraints, node),
    () => `${name(task)} was placed against its constraints`,
  );
  check(
    node.status.state === 'ready' && node.spec.Availability === 'active',
    () => `${name(task)} was placed on a node that is ${node.status.state} and set to ${node.spec.Availability}`,
  );
  const limit = task.spec.Placement?.MaxReplicas ?? 0;
  const { length } = ledger.tasksOf(task.serviceId).filter((other) => on(other, task.nodeId) && active(other));
  check(limit === 0 || length <= limit, () => `${name(task)} is one of ${String(length)} on node ${node.id}`);
}

const on = (task: Task, nodeId: string): boolean => isPlaced(task) && task.nodeId === nodeId;

/** Checks that no host port is used twice on a node, and that reservations do not exceed its memory. */
function checkNodes(ledger: Ledger): void {
  const ports = new Set<string>();
  const memory = new Map<string, number>();
  for (const task of ledger.tasks) {
    if (!isPlaced(task)) continue;
    for (const port of hostPorts(task)) {
      const key = `${task.nodeId} ${port}`;
      check(!ports.has(key), () => `${name(task)}: two tasks hold host port ${key}`);
      ports.add(key);
    }
    const { MemoryBytes = 0 } = task.spec.Resources?.Reservations ?? {};
    memory.set(task.nodeId, (memory.get(task.nodeId) ?? 0) + MemoryBytes);
  }
  for (const [id, reserved] of memory) {
    const has = ledger.tables.node.get(id)?.description?.Resources.MemoryBytes ?? Infinity;
    check(reserved <= has, () => `${String(reserved)} of ${String(has)} bytes are reserved on node ${id}`);
  }
}

/** Checks that no address of a network and no published port is used twice. */
function checkAddresses(ledger: Ledger): void {
  const held = new Map<string, string>();
  const take = (network: string, address: string, holder: string): void => {
    if (address === '') return;
    const key = `${network} ${address.split('/')[0] ?? ''}`;
    check(!held.has(key), () => `address ${key} is held by ${held.get(key) ?? ''} and ${holder}`);
    held.set(key, holder);
  };
  for (const task of ledger.tasks)
    if (!terminal(task))
      for (const { network, addresses } of task.networks)
        for (const address of addresses) take(network.id, address, name(task));
  for (const node of ledger.nodes)
    for (const [network, address] of Object.entries(node.attachments)) take(network, address, `node ${node.id}`);
  for (const service of ledger.services) {
    for (const { networkId, addr } of service.endpoint?.virtualIps ?? []) take(networkId, addr, service.spec.Name);
    for (const { PublishMode, Protocol = 'tcp', PublishedPort = 0 } of service.endpoint?.ports ?? [])
      if (PublishMode !== 'host' && PublishedPort > 0)
        take('port', `${Protocol} ${String(PublishedPort)}`, service.spec.Name);
  }
}

/** Checks that each slot has only one task that should run, unless the service's updates use start-first. */
function checkSlots(ledger: Ledger): void {
  const taken = new Map<string, Task>();
  for (const task of ledger.tasks) {
    if (task.desiredState !== 'running' || ledger.hasUsedStartFirst(task.serviceId)) continue;
    const service = ledger.tables.service.get(task.serviceId);
    if (!service || modeOf(service.spec).endsWith('-job')) continue;
    const key = `${task.serviceId} ${task.slot || task.nodeId}`;
    check(!taken.has(key), () => `${name(task)} and ${name(taken.get(key) ?? task)} are both to run`);
    taken.set(key, task);
  }
}

/** Checks that no service was using a network that has been removed. */
function checkUnused(ledger: Ledger, networkId: string): void {
  const user = ledger.services.find(({ spec }) =>
    spec.TaskTemplate.Networks?.some(({ Target }) => Target === networkId),
  );
  check(!user, () => `network ${networkId} was removed while ${user?.spec.Name ?? ''} was using it`);
}

/** Checks one committed change. */
export function checkChange(ledger: Ledger, { kind, before: old, after }: Change): void {
  if (kind === 'task' && after) checkTask(ledger, old as Task | undefined, after as Task);
  if (kind === 'network' && old && !after) checkUnused(ledger, old.id);
}

/** Checks the ledger after all changes of a transaction. */
export function checkState(ledger: Ledger): void {
  checkNodes(ledger);
  checkAddresses(ledger);
  checkSlots(ledger);
}
