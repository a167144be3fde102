import { onceEach } from '../../emulator/sim/index.ts';
import { decodeUtf8 } from '../../emulator/sim/utf8.ts';
import { decodeBase64 } from '../../emulator/text/base64.ts';
import { fingerprintOf } from './fingerprint.ts';
import type { ServiceMode } from '../../emulator/api/index.ts';
import { releasesFor } from '../../emulator/api/releases.ts';
import {
  isOutdated,
  type Cluster,
  type Config,
  type Network,
  type Node,
  type Secret,
  type Service,
  type StoreObject,
  type Task,
} from '../../emulator/swarm/index.ts';
import type { NodeView, ServiceModeName, ServiceView, SwarmNetworkView, SwarmView, TaskView } from './view.ts';

interface Store {
  cluster: Cluster;
  nodes: readonly Node[];
  services: readonly Service[];
  tasks: readonly Task[];
  networks: readonly Network[];
  secrets: readonly Secret[];
  configs: readonly Config[];
}

/** The view of a swarm, from its leader's store. */
export function swarm(
  { cluster, nodes, services, tasks, networks, secrets, configs }: Store,
  check = isOutdated,
): SwarmView {
  const byService = new Map<string, Task[]>();
  for (const task of tasks) {
    const others = byService.get(task.serviceId);
    if (others) others.push(task);
    else byService.set(task.serviceId, [task]);
  }
  const serviceOf = new Map(services.map((service) => [service.id, service]));
  const nodeOf = new Map(nodes.map((node) => [node.id, node]));
  return {
    ...clusterView(cluster),
    leader: leaderOf(nodes),
    nodes: nodesView(nodes),
    services: keyed(born(services), (service) => serviceView(service, byService.get(service.id) ?? [])),
    // Tasks without a service are network attachments of plain containers.
    tasks: keyed(
      tasks.filter(({ serviceId }) => serviceId !== ''),
      (task) => taskView(task, serviceOf.get(task.serviceId), nodeOf.get(task.nodeId), check),
    ),
    networks: networksView(networks),
    secrets: secretsView(secrets),
    configs: configsView(configs),
  };
}

const born = <O extends StoreObject>(objects: readonly O[]): O[] =>
  [...objects].sort((a, b) => a.meta.createdAt - b.meta.createdAt);

export const clusterView = ({ id, spec, joinTokens }: Cluster) => ({
  clusterId: id,
  spec,
  workerToken: joinTokens.worker,
  managerToken: joinTokens.manager,
});

export const leaderOf = (nodes: readonly Node[]): string | undefined =>
  nodes.find(({ managerStatus }) => managerStatus?.leader)?.id;

export const nodesView = (nodes: readonly Node[]): SwarmView['nodes'] => keyed(born(nodes), nodeView);

export const taskView = (
  task: Task,
  service: Service | undefined,
  node: Node | undefined,
  check = isOutdated,
): TaskView => (service !== undefined && !check(service, task, node) ? currentTask(task) : outdatedTask(task));

function keyed<O extends StoreObject, V>(objects: readonly O[], view: (object: O) => V): Record<string, V> {
  const views: Record<string, V> = {};
  for (const object of objects) views[object.id] = view(object);
  return views;
}

const nodeView = onceEach<Node, NodeView>(({ id, meta, spec, description, machine, status, role, managerStatus }) => ({
  id,
  hostname: machine ?? description?.Hostname ?? '',
  state: status.state,
  availability: spec.Availability,
  role,
  desiredRole: spec.Role,
  leader: managerStatus?.leader ?? false,
  reachability: managerStatus?.reachability,
  address: status.addr,
  ...(managerStatus &&
    !managerStatus.addr.startsWith(`${status.addr}:`) && {
      advertisedAddress: managerStatus.addr.replace(/:\d+$/, ''),
    }),
  labels: spec.Labels,
  ...(description?.Engine.Labels && { engineLabels: description.Engine.Labels }),
  ...(description &&
    description.Engine.EngineVersion !== releasesFor()[0].version && {
      engineVersion: description.Engine.EngineVersion,
    }),
  createdAt: meta.createdAt,
}));

const modeNames: readonly (readonly [keyof ServiceMode, ServiceModeName])[] = [
  ['Global', 'global'],
  ['ReplicatedJob', 'replicated-job'],
  ['GlobalJob', 'global-job'],
];

const modeName = (mode: ServiceMode): ServiceModeName => modeNames.find(([key]) => mode[key])?.[1] ?? 'replicated';

const serviceShape = onceEach<Service, Omit<ServiceView, 'running' | 'desired' | 'completed'>>(
  ({ id, meta, spec, previousSpec, specVersion, endpoint, updateStatus, jobStatus }) => ({
    id,
    name: spec.Name,
    mode: modeName(spec.Mode),
    spec,
    previousSpec,
    specVersion,
    update: updateStatus && {
      state: updateStatus.state,
      message: updateStatus.message,
      startedAt: updateStatus.startedAt,
      completedAt: updateStatus.completedAt,
    },
    ports: endpoint?.ports ?? [],
    virtualIps: Object.fromEntries((endpoint?.virtualIps ?? []).map(({ networkId, addr }) => [networkId, addr])),
    jobIteration: jobStatus?.iteration,
    createdAt: meta.createdAt,
  }),
);

/** Adds the counts of the REPLICAS column. `running` includes tasks that are about to be stopped. */
export function serviceView(service: Service, tasks: readonly Task[]): ServiceView {
  const shape = serviceShape(service);
  const { Replicated: replicated, ReplicatedJob: job } = service.spec.Mode;
  const present = tasks.filter(({ jobIteration }) => jobIteration === shape.jobIteration);
  const completed = present.filter(({ status }) => status.state === 'complete').length;
  const wanted = present.filter(({ desiredState }) => desiredState === 'running').length;
  const desired = {
    replicated: replicated?.Replicas ?? 1,
    global: wanted,
    'replicated-job': job?.MaxConcurrent ?? 1,
    'global-job': wanted,
  }[shape.mode];
  return {
    ...shape,
    running: present.filter(({ status }) => status.state === 'running').length,
    desired,
    completed,
  };
}

const task =
  (upToDate: boolean) =>
  (object: Task): TaskView => ({
    id: object.id,
    serviceId: object.serviceId,
    serviceName: object.serviceName,
    slot: object.slot,
    nodeId: object.nodeId,
    desiredState: object.desiredState,
    state: object.status.state,
    message: object.status.message,
    error: object.status.err,
    image: (object.spec.ContainerSpec?.Image ?? '').replace(/@sha256:[0-9a-f]+$/, ''),
    containerId: object.status.container?.id,
    exitCode: object.status.container?.exitCode,
    specVersion: object.specVersion,
    upToDate,
    jobIteration: object.jobIteration,
    networks: object.networks.map(({ network, addresses }) => ({ networkId: network.id, addresses })),
    ...(object.status.ports.length > 0 && { hostPorts: object.status.ports }),
    createdAt: object.meta.createdAt,
    since: object.status.timestamp,
  });

const currentTask = onceEach<Task, TaskView>(task(true));
const outdatedTask = onceEach<Task, TaskView>(task(false));

const networkView = onceEach<Network, SwarmNetworkView>(({ id, spec, ipam }) => ({
  id,
  name: spec.Name,
  driver: spec.Driver ?? 'overlay',
  subnet: ipam?.subnet,
  gateway: ipam?.gateway,
  attachable: spec.Attachable ?? false,
  internal: spec.Internal ?? false,
  ingress: spec.Ingress ?? false,
  ...(!spec.Ingress &&
    spec.Labels?.['com.docker.stack.namespace'] === undefined && {
      createdWith: { options: spec.Options ?? {}, subnet: spec.IPAM?.Config?.[0]?.Subnet },
    }),
}));

const secretView = onceEach<Secret, SwarmView['secrets'][string]>(({ id, spec }) => ({
  id,
  name: spec.Name,
  labels: spec.Labels,
  fingerprint: fingerprintOf(decodeUtf8(decodeBase64(spec.Data ?? '') ?? new Uint8Array())),
}));

const configView = onceEach<Config, SwarmView['configs'][string]>(({ id, spec }) => ({
  id,
  name: spec.Name,
  labels: spec.Labels,
  data: spec.Data ?? '',
}));

export const networksView = (networks: readonly Network[]): SwarmView['networks'] => keyed(networks, networkView);
export const secretsView = (secrets: readonly Secret[]): SwarmView['secrets'] => keyed(secrets, secretView);
export const configsView = (configs: readonly Config[]): SwarmView['configs'] => keyed(configs, configView);
