import { second, type Micros } from '../emulator/sim/index.ts';
import type { View } from '../lab/index.ts';
import { answeringPorts, follow } from './release.ts';
import { limit, type Scene } from './scene.ts';
import { isUnnamed, mountsOf, servicesOf, type Stage } from './stage.ts';
import type { Loss } from './types.ts';
import { visitEvery } from './visitors.ts';
import { readyContainers } from './watch.ts';

/** How long a swarm is watched after a loss: it notices a dead node after 15 s or so. */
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
  mountsOf(view, serviceId, host).flatMap(({ Type, Name = '', Driver }) =>
    Type === 'volume' && Driver === 'local' && !isUnnamed(Name) ? [Name] : [],
  );

/** Tasks that wait for a place, with the scheduler's reason. */
function waitingIn(stage: Stage): Loss['waiting'] {
  const { swarm } = stage.lab.view();
  const found = [...servicesOf(stage.lab.view(), stage.name)].flatMap(([service, { id }]) =>
    Object.values(swarm?.tasks ?? {})
      .filter((task) => task.serviceId === id && task.desiredState === 'running' && task.state === 'pending')
      .map((task) => ({ service, why: task.error || task.message })),
  );
  return found.filter(({ service, why }, i) => found.findIndex((o) => o.service === service && o.why === why) === i);
}

/** Whether a service without a ready task has one on its way, and none has failed since that time. */
function isComingBack({ lab, name }: Stage, since: Micros): boolean {
  const view = lab.view();
  const ready = readyContainers(view);
  return [...servicesOf(view, name).values()].some(({ id }) => {
    if (ready.has(id)) return false;
    const tasks = Object.values(view.swarm?.tasks ?? {}).filter(
      (task) => task.serviceId === id && task.createdAt >= since,
    );
    return (
      tasks.some(({ state }) => state === 'preparing' || state === 'starting') &&
      !tasks.some(({ state }) => state === 'failed' || state === 'rejected')
    );
  });
}

/**
 * What it costs to lose a node.
 *
 * @param registry whether the registry has been lost before
 */
export async function lose(scene: Scene, node: string, registry = false): Promise<Loss> {
  const stage = await scene.openDeployed(registry ? 'registry' : `node ${node}`);
  const { lab, name } = stage;
  const { answering } = await answeringPorts(stage);
  const before = lab.view();
  const leader = nodesOf(before, name).find((each) => each.name === node)?.leader ?? false;
  const { courses, result: at } = await follow(stage, answering, async (ask) => {
    if (registry) lab.input({ type: 'registry', reachable: false, slowness: 1 });
    lab.input({ type: 'power', host: node, on: false });
    const cut = lab.now;
    // A large image, or a health check with a long interval, takes longer.
    while (lab.now - cut < watched || (lab.now - cut < limit && isComingBack(stage, cut))) {
      ask();
      await stage.pass(visitEvery);
    }
    return lab.now;
  });
  const leftData = [...servicesOf(before, name)].flatMap(([service, { id }]) => {
    const old = volumesOn(before, id, node);
    const elsewhere = volumesOn(before, id).length > old.length;
    const current = volumesOn(lab.view(), id);
    return elsewhere ? [] : old.filter((volume) => current.includes(volume)).map((volume) => ({ service, volume }));
  });
  return {
    of: registry ? 'registry' : 'node',
    node,
    leader,
    at,
    isLed: lab.view().swarm?.leader !== undefined,
    services: courses,
    leftData,
    waiting: waitingIn(stage),
  };
}
