import type { TaskSpec } from '../../api/index.ts';
import type { Chance } from '../../sim/index.ts';
import { asStored } from '../defaults.ts';
import type { Node, Service, Task } from '../objects.ts';
import { same } from '../same.ts';
import { matches, parseConstraints } from '../scheduler/constraint.ts';
import { isJob, modeOf } from '../service.ts';
import type { Transaction } from '../store/transaction.ts';

/** Where a service may have one running task: in a slot or, for global services, on a node. */
export interface Place {
  readonly slot?: number;
  readonly nodeId?: string;
}

/** The place that a task leaves to its successor. */
export const placeOf = (service: Service, { slot, nodeId }: Task): Place =>
  modeOf(service.spec).startsWith('global') ? { nodeId } : { slot };

/** Creates a task. One that must wait for its start gets the desired state READY. An imported task has an ID already. */
export function createTask(
  tx: Transaction,
  chance: Chance,
  service: Service,
  { slot = 0, nodeId = '' }: Place,
  waits = false,
  id = chance.id('task', `${service.id}.${slot || nodeId}`),
): Task {
  const { TaskTemplate, EndpointSpec, Name, Labels } = service.spec;
  const LogDriver = TaskTemplate.LogDriver ?? tx.cluster.spec.TaskDefaults.LogDriver;
  const job = isJob(service.spec);
  const status = { state: 'new', message: 'created', err: '', container: undefined, ports: [], appliedAt: 0 } as const;
  return tx.create('task', {
    id,
    serviceId: service.id,
    serviceName: Name,
    ...(Labels && { serviceLabels: Labels }),
    slot,
    nodeId,
    spec: LogDriver ? { ...TaskTemplate, LogDriver } : TaskTemplate,
    ...(LogDriver && !TaskTemplate.LogDriver && { hasDefaultLogDriver: true }),
    specVersion: service.specVersion,
    status: { timestamp: tx.now, ...status },
    desiredState: waits ? 'ready' : job ? 'complete' : 'running',
    networks: [],
    endpoint: EndpointSpec && { spec: EndpointSpec, ports: [], virtualIps: [] },
    jobIteration: job ? (service.jobStatus?.iteration ?? 0) : undefined,
  });
}

/** Whether a node's tasks must stop, or move to other nodes. */
export const isLost = (node: Node | undefined): boolean =>
  !node || node.status.state === 'down' || node.spec.Availability === 'drain';

export const suits = (node: Node, spec: TaskSpec): boolean =>
  parseConstraints(spec.Placement?.Constraints).every((constraint) => matches(constraint, node));

/** Whether the service's spec asks for another task than this one. */
export function isOutdated(service: Service, task: Task, node: Node | undefined): boolean {
  if (service.specVersion === task.specVersion) return false;
  const { TaskTemplate, EndpointSpec } = service.spec;
  const { Placement, ...rest } = TaskTemplate;
  // The log driver may come from the cluster's defaults, which concern only new tasks.
  const { Placement: _old, LogDriver, ...others } = task.spec;
  const current = LogDriver && !task.hasDefaultLogDriver ? { ...others, LogDriver } : others;
  if (!same(asStored(rest), asStored(current))) return true;
  // A new placement replaces only tasks whose node it excludes. The others stay even if the ports have changed, too.
  if (!same(Placement, task.spec.Placement)) return !node || !suits(node, TaskTemplate);
  return task.endpoint !== undefined && !same(EndpointSpec, task.endpoint.spec);
}

/** Returns an `isOutdated` that only compares a task's spec with its service's again after one of its objects has changed. */
export function outdatedCheck(): typeof isOutdated {
  const known = new WeakMap<Task, { service: Service; node: Node | undefined; result: boolean }>();
  return (service, task, node) => {
    const last = known.get(task);
    if (last?.service === service && last.node === node) return last.result;
    const result = isOutdated(service, task, node);
    known.set(task, { service, node, result });
    return result;
  };
}
