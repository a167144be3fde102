import type { Micros } from '../../emulator/sim/index.ts';
import { groupBy } from '../../emulator/swarm/group.ts';
import type { Service, Task } from '../../emulator/swarm/objects.ts';
import { criterionOf, type Criterion } from '../../emulator/swarm/scheduler/choice.ts';
import { factsOf, labelNamed } from '../../emulator/swarm/scheduler/constraint.ts';
import { claimOf, claims, Loads } from '../../emulator/swarm/scheduler/load.ts';
import type { Applicant, Site } from '../../emulator/swarm/scheduler/requirements.ts';
import { modeOf } from '../../emulator/swarm/service.ts';
import { active, terminal } from '../../emulator/swarm/states.ts';
import type { Cluster } from '../cluster.ts';
import { leadersOf, type LeaderInternals } from './leaders.ts';
import { checksOf, type Check } from './placement-checks.ts';

/** How the scheduler sees a node, for one more task of a service. */
export interface Standing {
  readonly checks: readonly Check[];
  /** The service's tasks on it, and those of all services. */
  readonly own: number;
  readonly all: number;
  /** The first label that the service is spread over, with the node's value. */
  readonly group: { readonly key: string; readonly value: string } | undefined;
}

/** By the ID of each node. */
export type Standings = Readonly<Record<string, Standing>>;

export interface Decision {
  readonly taskId: string;
  readonly nodeId: string;
  readonly at: Micros;
  readonly criterion: Criterion;
  /** Before the task was added. */
  readonly nodes: Standings;
}

export interface ServicePlacement {
  readonly changedAt: Micros;
  /** The IDs of the tasks that the scheduler has found no place for. */
  readonly pending: readonly string[];
  /** For a global service, as if it had no task yet. */
  readonly nodes: Standings;
  /** The latest that the present leader has made. */
  readonly decision: Decision | undefined;
}

export interface Reservation {
  readonly serviceId: string;
  readonly memory: number;
  readonly cpus: number;
}

export interface SwarmPlacement {
  /** By ID. */
  readonly services: Readonly<Record<string, ServicePlacement>>;
  /** By node ID, one for each task that reserves anything. */
  readonly reservations: Readonly<Record<string, readonly (Reservation & { readonly taskId: string })[]>>;
}

/** By the ID of each swarm that has a leader. */
export type PlacementDetails = Readonly<Record<string, SwarmPlacement>>;

export const readPlacement = (cluster: Cluster): PlacementDetails =>
  Object.fromEntries([...leadersOf(cluster)].map(([id, leader]) => [id, readSwarm(leader)]));

function readSwarm(leader: LeaderInternals): SwarmPlacement {
  const tasks = leader.store.all('task');
  const loads = new Loads(tasks);
  const reserved = tasks.filter(claims).flatMap((task) => {
    const { memory, cpus } = claimOf(task);
    return memory + cpus > 0 ? { taskId: task.id, serviceId: task.serviceId, nodeId: task.nodeId, memory, cpus } : [];
  });
  return {
    services: Object.fromEntries(
      leader.store.all('service').map((each) => [each.id, readService(each, loads, leader)]),
    ),
    reservations: Object.fromEntries(groupBy(reserved, ({ nodeId }) => nodeId)),
  };
}

function readService(service: Service, loads: Loads, leader: LeaderInternals): ServicePlacement {
  const { store } = leader;
  const tasks = store.tasksOf(service.id);
  const pending = tasks.filter((task) => task.status.state === 'pending' && task.status.err !== '' && active(task));
  const sites = store.all('node').map((node) => ({ node, load: loads.of(node.id) }));
  if (modeOf(service.spec).startsWith('global'))
    for (const task of tasks.filter((each) => claims(each) && active(each)))
      sites.find(({ node }) => node.id === task.nodeId)?.load.book(task, -1);
  return {
    changedAt: service.meta.updatedAt,
    pending: pending.map(({ id }) => id),
    nodes: standingsOf(pending[0] ?? nextTask(service, tasks), sites),
    decision: decisionOf(service, leader),
  };
}

function nextTask({ id, spec, specVersion }: Service, tasks: readonly Task[]): Applicant {
  const networks = tasks.find((task) => task.specVersion === specVersion)?.networks ?? [];
  const endpoint = spec.EndpointSpec && { spec: spec.EndpointSpec, ports: [], virtualIps: [] };
  return { serviceId: id, spec: spec.TaskTemplate, networks, endpoint };
}

function decisionOf({ id }: Service, { store, choices }: LeaderInternals): Decision | undefined {
  const choice = choices?.get(id);
  if (!choice) return undefined;
  const { task, chosen, nodes, at } = choice;
  // The choice may not be committed yet, or the task may have been replaced.
  const stored = store.get('task', task.id);
  if (stored?.nodeId !== chosen || !active(stored) || terminal(stored)) return undefined;
  const criterion = criterionOf(task, nodes, chosen);
  return { taskId: task.id, nodeId: chosen, at, criterion, nodes: standingsOf(task, nodes) };
}

function standingsOf(task: Applicant, sites: readonly Site[]): Standings {
  const key = task.spec.Placement?.Preferences?.map(({ Spread }) => Spread.SpreadDescriptor).find(labelNamed);
  const standingOf = ({ node, load }: Site): Standing => ({
    checks: checksOf(task, { node, load }),
    own: load.tasksOf(task.serviceId),
    all: load.tasks,
    group: key === undefined ? undefined : { key, value: labelNamed(key)!(factsOf(node)) },
  });
  return Object.fromEntries(sites.map((site) => [site.node.id, standingOf(site)]));
}
