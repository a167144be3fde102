import type { PortConfig, ServiceSpec } from '../../api/index.ts';
import type { Budget } from '../../sim/index.ts';
import type { Service } from '../objects.ts';
import { jobSize, modeOf, replicasOf } from '../service.ts';
import type { View } from '../store/transaction.ts';
import { fail, invalid } from '../errors.ts';
import { checkSpec } from './service-rules.ts';

export * from './service-changes.ts';

/**
 * Throws a SwarmError for a spec that is invalid, or refers to networks, ports, secrets or configs that are not
 * available.
 *
 * @param id the service that gets the spec; '' for a new one
 */
export function checkService(view: View, spec: ServiceSpec, id = ''): void {
  checkSpec(spec);
  const { Networks = spec.Networks ?? [], ContainerSpec: { Secrets = [], Configs = [] } = {} } = spec.TaskTemplate;
  const ports = spec.EndpointSpec?.Ports ?? [];
  const ingress = view.all('network').find((network) => network.spec.Ingress);
  if (ingress && Networks.some(({ Target }) => Target === ingress.id))
    invalid(`Service cannot be explicitly attached to the ingress network "${ingress.spec.Name}"`);
  if (!ingress && ports.some((port) => port.PublishMode !== 'host'))
    fail('FailedPrecondition', 'service needs ingress network, but no ingress network is present');

  const others = view.all('service').filter((service) => service.id !== id);
  for (const service of others)
    for (const port of ports) {
      const holder = (service.endpoint?.ports ?? service.spec.EndpointSpec?.Ports ?? []).find((held) =>
        clash(port, held),
      );
      if (!holder) continue;
      const how = holder.PublishMode === 'host' ? 'a host-published' : 'an ingress';
      const by = `service '${service.spec.Name}' (${service.id})`;
      invalid(`port '${String(port.PublishedPort)}' is already in use by ${by} as ${how} port`);
    }

  const missing = {
    secret: Secrets.flatMap(({ SecretID, SecretName }) => (view.get('secret', SecretID) ? [] : [SecretName])),
    config: Configs.flatMap(({ ConfigID, ConfigName }) => (view.get('config', ConfigID) ? [] : [ConfigName])),
  };
  for (const [kind, names] of Object.entries(missing))
    if (names.length > 0) invalid(`${kind}${names.length === 1 ? '' : 's'} not found: ${names.join(', ')}`);
}

/**
 * Throws a SwarmError if a spec takes the swarm past the lab's limit on tasks or ports. An imported swarm may be past them
 * already, so a spec that adds none is always accepted.
 *
 * @param id the service that gets the spec; '' for a new one
 */
export function checkSize(view: View, spec: ServiceSpec, id: string, { maxTasks, maxPorts }: Budget): void {
  const before = view.get('service', id)?.spec;
  if ((spec.EndpointSpec?.Ports?.length ?? 0) > Math.max(maxPorts, before?.EndpointSpec?.Ports?.length ?? 0))
    invalid(`more than ${maxPorts} ports of a service are not emulated by Swarmbox`);
  // `checkService` refuses a spec without a mode.
  if (maxTasks === Infinity || !spec.Mode) return;
  const nodes = view.all('node').length;
  const tasksFor = (each: ServiceSpec): number =>
    each.Mode.ReplicatedJob
      ? jobSize(each).total
      : modeOf(each) === 'replicated'
        ? (each.Mode.Replicated?.Replicas ?? 1)
        : nodes;
  const added = tasksFor(spec) - (before ? tasksFor(before) : 0);
  const total = view.all('service').reduce((sum, service) => sum + tasksFor(service.spec), added);
  if (added > 0 && total > maxTasks)
    invalid(`more than ${maxTasks} tasks in a lab are not emulated by Swarmbox (this would make ${total})`);
}

/** Whether two services cannot publish these ports both. In host mode they can, on different nodes. */
const clash = (a: PortConfig, b: PortConfig): boolean =>
  Boolean(a.PublishedPort) &&
  a.PublishedPort === b.PublishedPort &&
  (a.Protocol ?? 'tcp') === (b.Protocol ?? 'tcp') &&
  !(a.PublishMode === 'host' && b.PublishMode === 'host');

export interface ServiceCount {
  running: number;
  desired: number;
  completed: number;
}

/**
 * Counts tasks for the REPLICAS column: all that run, whatever their desired state (models controlapi
 * ListServiceStatuses).
 */
export function countTasks(view: Pick<View, 'tasksOf'>, service: Service): ServiceCount {
  const mode = modeOf(service.spec);
  const iteration = service.jobStatus?.iteration;
  const tasks = view.tasksOf(service.id).filter((task) => task.jobIteration === iteration);
  const count = {
    running: tasks.filter((task) => task.status.state === 'running').length,
    completed: tasks.filter((task) => task.status.state === 'complete').length,
  };
  if (iteration === undefined) count.completed = 0;
  const desired = {
    replicated: () => replicasOf(service),
    global: () => tasks.filter((task) => task.desiredState === 'running').length,
    'replicated-job': () => jobSize(service.spec).concurrent,
    'global-job': () =>
      tasks.filter((task) => task.desiredState === 'complete' && task.status.state !== 'complete').length,
  };
  return { ...count, desired: desired[mode]() };
}
