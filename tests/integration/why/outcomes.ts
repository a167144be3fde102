import { groupBy } from '../../../src/emulator/swarm/group.ts';
import type { NodeView, ServiceView, SwarmView, TaskView, View } from '../../../src/lab/index.ts';
import type { WhyQuestion } from '../../../src/lab/why/types.ts';
import { isShortLived } from '../../fuzz/real/service-flags.ts';

/*
 * What someone would ask "Why?" about, read from the view alone. Outcomes leave out what differs by chance: IDs, times,
 * and where a crash loop happens to be.
 */

export interface Outcome {
  readonly question: WhyQuestion;
  readonly text: string;
}

const imageOf = ({ image }: TaskView): string => image.replace(/@.*/, '');
const hostOf = ({ nodes }: SwarmView, { nodeId }: TaskView): string => nodes[nodeId]?.hostname ?? 'no node';
const isWanted = ({ desiredState }: TaskView): boolean => !/shutdown|remove/.test(desiredState);

function stateOf(task: TaskView): string {
  if (!isWanted(task)) return 'ended';
  if (task.state === 'pending' && task.error) return 'pending';
  if (task.state === 'complete' && task.jobIteration !== undefined) return `complete in run ${task.jobIteration}`;
  return isShortLived(imageOf(task)) ? `looping with ${imageOf(task)}` : task.state;
}

/** The tasks of each slot, oldest first. */
function slotsOf(swarm: SwarmView, { id, mode }: ServiceView): Map<string | number, TaskView[]> {
  const tasks = Object.values(swarm.tasks).filter(({ serviceId }) => serviceId === id);
  tasks.sort((a, b) => a.createdAt - b.createdAt);
  return groupBy(tasks, (task) => (mode.startsWith('global') ? hostOf(swarm, task) : task.slot));
}

function ofNode(swarm: SwarmView, node: NodeView, { links }: View['faults']): string {
  if (node.state !== 'ready') return node.state;
  if (!swarm.leader) return 'leaderless';
  if (node.reachability === 'unreachable') return node.reachability;
  if (node.availability !== 'active') return node.availability;
  const cutOff = Object.values(swarm.nodes).filter(
    ({ hostname, state }) =>
      state === 'ready' && links.some(({ from, to, cut }) => cut && from === node.hostname && to === hostname),
  );
  if (cutOff.length > 0)
    return `cut off from ${cutOff
      .map(({ hostname }) => hostname)
      .sort()
      .join(', ')}`;
  const entries = Object.values(swarm.nodes).filter(({ hostname }) => hostname === node.hostname).length;
  if (entries > 1) return `ready, and listed ${entries} times`;
  const tasks = Object.values(swarm.tasks).filter((task) => task.nodeId === node.id && isWanted(task));
  const settled = tasks.filter(
    (task) => stateOf(task) === 'running' || swarm.services[task.serviceId]?.mode.startsWith('global'),
  );
  const names =
    settled.length > 0
      ? settled.map(({ serviceName }) => serviceName)
      : Object.values(swarm.services).map(({ name }) => `no ${name}`);
  return `ready with ${names.sort().join(', ')}`;
}

function ofService(swarm: SwarmView, service: ServiceView): string {
  const update = service.update?.state ?? 'completed';
  const states = [...slotsOf(swarm, service).values()].map((slot) => stateOf(slot.findLast(isWanted) ?? slot.at(-1)!));
  const tasks = Object.values(swarm.tasks).filter(
    (task) => task.serviceId === service.id && !isShortLived(imageOf(task)),
  );
  const nodes = new Set(tasks.filter((task) => stateOf(task) === 'running').map(({ nodeId }) => nodeId));
  const lost = tasks.filter((task) => task.upToDate && !isWanted(task));
  return `[${states.sort().join(', ')}] on ${nodes.size} nodes, ${lost.length} lost, ${update}`;
}

/** A replacement is a different outcome from the task that it replaced, even on the same node. */
function ofTask(swarm: SwarmView, task: TaskView, earlier: readonly TaskView[]): string {
  const state = stateOf(task);
  if (state === 'pending') return state;
  if (isShortLived(imageOf(task))) return state === 'ended' ? `ended with ${imageOf(task)}` : state;
  const predecessors = earlier.filter((each) => !isShortLived(imageOf(each))).length;
  return `${state} with ${imageOf(task)} on ${hostOf(swarm, task)} after ${predecessors} others`;
}

/** The outcomes for all nodes and services, and for the newest task of each slot. */
export function outcomesIn({ swarm, hosts, faults }: View): Outcome[] {
  if (!swarm) return [];
  const outcome = (about: 'node' | 'service' | 'task', { id }: { id: string }, text: string): Outcome => ({
    question: { about, id },
    text: about === 'node' || swarm.leader ? text : `${text}, as last known`,
  });
  // Nothing replaces a job's task, so it's still listed as running when its node is down.
  const isStranded = (task: TaskView): boolean =>
    stateOf(task) === 'running' &&
    (hosts[hostOf(swarm, task)]?.engine !== 'running' ||
      hosts[hostOf(swarm, task)]?.swarm.nodeId !== task.nodeId ||
      swarm.nodes[task.nodeId]?.state === 'down');
  const noteOn = (tasks: readonly TaskView[]): string => (tasks.some(isStranded) ? ', without its node' : '');
  return [
    ...Object.values(swarm.nodes).map((node) =>
      outcome('node', node, `${node.hostname} ${ofNode(swarm, node, faults)}`),
    ),
    ...Object.values(swarm.services).flatMap((service) => [
      outcome(
        'service',
        service,
        `${service.name} ${ofService(swarm, service)}${noteOn([...slotsOf(swarm, service).values()].flat())}`,
      ),
      ...[...slotsOf(swarm, service)].map(([slot, tasks]) =>
        outcome(
          'task',
          tasks.at(-1)!,
          `${service.name}.${slot} ${ofTask(swarm, tasks.at(-1)!, tasks.slice(0, -1))}${noteOn(tasks.slice(-1))}`,
        ),
      ),
    ]),
  ];
}
