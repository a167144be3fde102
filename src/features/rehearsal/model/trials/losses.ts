import { second, type Micros } from '../../../../emulator/sim/index.ts';
import type { View } from '../../../../lab/index.ts';
import { unmetBy } from '../diagnosis.ts';
import { follow } from '../release.ts';
import { containersOf, isUnnamed, readyContainers, servicesOf, tasksByService } from '../stack-view.ts';
import { limit, steady, type StackLab } from '../stack-lab.ts';
import type { Loss } from '../types.ts';

/** How long a swarm that doesn't calm down is watched after a loss. It notices a dead node after 15 s or so. */
const watched: Micros = 90 * second;

/** A node of the swarm, and how many tasks of a stack it runs. */
export interface StackNode {
  readonly name: string;
  readonly leader: boolean;
  readonly runs: number;
}

/** The nodes of a swarm: those with the most tasks of a stack first, and the leader before its equals. */
export function nodesOf(view: View, stack: string): StackNode[] {
  const services = new Set([...servicesOf(view, stack).values()].map(({ id }) => id));
  const tasks = Object.values(view.swarm?.tasks ?? {}).filter(
    ({ serviceId, state }) => services.has(serviceId) && state === 'running',
  );
  return Object.values(view.swarm?.nodes ?? {})
    .map(({ id, hostname, leader }) => ({
      name: hostname,
      leader,
      runs: tasks.filter(({ nodeId }) => nodeId === id).length,
    }))
    .sort((a, b) => b.runs - a.runs || Number(b.leader) - Number(a.leader));
}

/** The local volumes that a service's containers use on a host. */
const volumesOn = (view: View, serviceId: string, host?: string): string[] =>
  containersOf(view, serviceId)
    .flatMap((each) => (host === undefined || each.host === host ? each.mounts : []))
    .flatMap(({ Type, Name = '', Driver }) =>
      Type === 'volume' && Driver === 'local' && !isUnnamed(Name) ? Name : [],
    );

/** Tasks that wait for a place, with the scheduler's reason. */
function waitingIn(stackLab: StackLab): Loss['waiting'] {
  const tasksOf = tasksByService(stackLab.lab.view());
  const found = [...servicesOf(stackLab.lab.view(), stackLab.name)].flatMap(([service, { id }]) =>
    tasksOf(id)
      .filter((task) => task.desiredState === 'running' && task.state === 'pending')
      .map((task) => ({ service, why: task.error || task.message, unmet: unmetBy(stackLab.lab, task) })),
  );
  return found.filter(({ service, why }, i) => found.findIndex((o) => o.service === service && o.why === why) === i);
}

/** Whether a service without a ready task has one on its way, and none has failed since that time. */
function isComingBack(view: View, stack: string, since: Micros): boolean {
  const [ready, tasksOf] = [readyContainers(view), tasksByService(view)];
  return [...servicesOf(view, stack).values()].some(({ id }) => {
    if (ready.has(id)) return false;
    const tasks = tasksOf(id).filter(({ createdAt }) => createdAt >= since);
    return (
      tasks.some(({ state }) => state === 'preparing' || state === 'starting') &&
      !tasks.some(({ state }) => state === 'failed' || state === 'rejected')
    );
  });
}

/**
 * Whether the swarm has noticed the loss of a node, and has done what it can for the services that worked before.
 *
 * @param before the ready containers of each service before the loss
 */
function hasRecovered(
  view: View,
  stack: string,
  node: string,
  before: ReadonlyMap<string, number>,
  isFailing: (service: string) => boolean,
): boolean {
  const lost = Object.values(view.swarm?.nodes ?? {}).find(({ hostname }) => hostname === node);
  if (view.swarm?.leader === undefined || lost?.state !== 'down') return false;
  const [ready, tasksOf] = [readyContainers(view), tasksByService(view)];
  return [...servicesOf(view, stack)].every(([service, { id }]) => {
    const count = ready.get(id) ?? 0;
    if (count > 0 && isFailing(service)) return false;
    if (count >= (before.get(id) ?? 0)) return true;
    const wanted = tasksOf(id).filter(({ desiredState }) => desiredState === 'running' || desiredState === 'ready');
    return wanted.every(
      ({ desiredState, state, nodeId }) =>
        desiredState === 'running' && (state === 'pending' || (state === 'running' && nodeId !== lost.id)),
    );
  });
}

/**
 * What it costs to lose a node.
 *
 * @param ports those that are visited
 * @param fault `registry`: whether the registry has been lost before
 */
export async function lose(
  stackLab: StackLab,
  ports: readonly number[],
  { node, registry }: { readonly node: string; readonly registry: boolean },
): Promise<Loss> {
  const { lab, name } = stackLab;
  const before = lab.view();
  const ready = readyContainers(before);
  const leader = nodesOf(before, name).find((each) => each.name === node)?.leader ?? false;
  const { availability, result: at } = await follow(stackLab, ports, async (ask, isFailing) => {
    if (registry) lab.input({ type: 'registry', reachable: false, slowness: 1 });
    lab.input({ type: 'power', host: node, on: false });
    const cut = lab.now;
    let troubled = cut;
    while (lab.now - troubled < steady / 2) {
      // A large image, or a health check with a long interval, takes longer.
      if (lab.now - cut >= watched && (lab.now - cut >= limit || !isComingBack(lab.view(), name, cut))) break;
      await stackLab.step(ask);
      if (!hasRecovered(lab.view(), name, node, ready, isFailing)) troubled = lab.now;
    }
    return lab.now;
  });
  const after = lab.view();
  const leftData = [...servicesOf(before, name)].flatMap(([service, { id }]) => {
    const old = volumesOn(before, id, node);
    if (old.length === 0) return [];
    const elsewhere = volumesOn(before, id).length > old.length;
    const current = volumesOn(after, id);
    return elsewhere ? [] : old.filter((volume) => current.includes(volume)).map((volume) => ({ service, volume }));
  });
  return {
    of: registry ? 'registry' : 'node',
    node,
    leader,
    at,
    isLed: lab.view().swarm?.leader !== undefined,
    services: availability,
    leftData,
    waiting: waitingIn(stackLab),
  };
}
