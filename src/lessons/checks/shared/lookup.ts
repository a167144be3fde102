import type { ContainerView, NodeView, ServiceView, TaskView, View } from '../../../lab/index.ts';

/* Look-ups in the view, for checks, tips and the answers to questions. */

export const servicesOf = (view: View): ServiceView[] => Object.values(view.swarm?.services ?? {});

export const serviceNamed = (view: View, name: string): ServiceView | undefined =>
  servicesOf(view).find((service) => service.name === name);

/** All tasks of a service that the swarm still stores, past ones included. */
export function tasksOf(view: View, service: string): TaskView[] {
  const id = serviceNamed(view, service)?.id;
  return Object.values(view.swarm?.tasks ?? {}).filter((task) => task.serviceId === id);
}

const isRunning = (task: TaskView | undefined): boolean => task?.state === 'running' && task.desiredState === 'running';

/** Tasks whose state and desired state are both `running`. */
export const runningTasks = (view: View, service: string): TaskView[] => tasksOf(view, service).filter(isRunning);

/** Whether a task of an earlier view is still running. */
export const stillRuns = (view: View, { id }: TaskView): boolean => isRunning(view.swarm?.tasks[id]);

/** The tasks that run, or are about to. */
export const liveTasks = (view: View, service: string): TaskView[] =>
  tasksOf(view, service).filter(({ desiredState }) => desiredState === 'running' || desiredState === 'ready');

export const hostOf = (view: View, task: TaskView): string | undefined => view.swarm?.nodes[task.nodeId]?.hostname;

export const countOnHost = (view: View, service: string, host: string): number =>
  runningTasks(view, service).filter((task) => hostOf(view, task) === host).length;

export const runningContainers = (view: View): ContainerView[] =>
  Object.values(view.containers).filter(({ state }) => state === 'running');

/** The service's containers that really run, even if the swarm no longer counts them. */
export function runningContainersOf(view: View, service: string): ContainerView[] {
  const tasks = new Set(tasksOf(view, service).map(({ id }) => id));
  return runningContainers(view).filter(({ taskId = '' }) => tasks.has(taskId));
}

/** An image reference with its tag (by default `latest`) and without its digest. */
export function tagged(image: string): string {
  const bare = image.split('@')[0] ?? image;
  return /:[^/]*$/.test(bare) ? bare : `${bare}:latest`;
}

/** An image reference without its tag, its digest and the name of Docker Hub. */
export const repositoryOf = (image: string): string =>
  tagged(image).replace(/^(docker\.io\/)?(library\/)?|:[^/]*$/g, '');

/** The number of a service's slots whose newest task uses an image. */
export function slotsOn(view: View, service: string, image: string): number {
  const newest = new Map<number, TaskView>();
  for (const task of tasksOf(view, service))
    if (task.createdAt >= (newest.get(task.slot)?.createdAt ?? 0)) newest.set(task.slot, task);
  return [...newest.values()].filter((task) => tagged(task.image) === tagged(image)).length;
}

/** What a rollback of the service would change now. */
export function rollbackChange(service: string, view: View): 'image' | 'replicas' | 'nothing' {
  const { spec, previousSpec: previous } = serviceNamed(view, service) ?? {};
  if (!spec || !previous) return 'nothing';
  if (spec.TaskTemplate.ContainerSpec?.Image !== previous.TaskTemplate.ContainerSpec?.Image) return 'image';
  return spec.Mode.Replicated?.Replicas === previous.Mode.Replicated?.Replicas ? 'nothing' : 'replicas';
}

export const nodesOf = (view: View): NodeView[] => Object.values(view.swarm?.nodes ?? {});

/** The node of a host. A host that left and joined again has several nodes of its name; its engine knows the current one. */
export const nodeOf = (view: View, hostname: string): NodeView | undefined =>
  view.swarm?.nodes[view.hosts[hostname]?.swarm.nodeId ?? ''] ??
  nodesOf(view).find((node) => node.hostname === hostname);

export const readyNodes = (view: View): NodeView[] => nodesOf(view).filter(({ state }) => state === 'ready');

/** Nodes that can get new tasks: Ready and active. */
export const openNodes = (view: View): NodeView[] =>
  readyNodes(view).filter(({ availability }) => availability === 'active');

export const isReady = (view: View, nodeId: string): boolean => view.swarm?.nodes[nodeId]?.state === 'ready';

export function countManagers(view: View): { have: number; reachable: number } {
  const managers = nodesOf(view).filter(({ role }) => role === 'manager');
  return {
    have: managers.length,
    reachable: managers.filter(({ reachability }) => reachability === 'reachable').length,
  };
}

/** How many more managers can fail before the swarm loses its quorum. */
export function faultTolerance(view: View): number {
  const { have, reachable } = countManagers(view);
  return Math.max(0, reachable - Math.floor(have / 2) - 1);
}

/** The name of a network on which two services can reach each other. `ingress` only carries requests to published ports. */
export function sharedNetwork(view: View, one: string, other: string): string | undefined {
  const networksOf = (service: string): string[] =>
    tasksOf(view, service)
      .filter(({ desiredState }) => desiredState === 'running')
      .flatMap(({ networks }) => networks.map(({ networkId }) => networkId));
  const others = networksOf(other);
  return networksOf(one)
    .map((id) => view.swarm?.networks[id])
    .find((network) => network && !network.ingress && others.includes(network.id))?.name;
}

export type MountKind = 'secret' | 'config' | 'volume' | 'bind';

/** The mounts of one kind in a service, with absolute targets. */
export function mountsOf({ spec }: ServiceView, kind: MountKind): { source: string | undefined; target: string }[] {
  const { Secrets = [], Configs = [], Mounts = [] } = spec.TaskTemplate.ContainerSpec ?? {};
  const place = (folder: string, name = ''): string => (name.startsWith('/') ? name : folder + name);
  if (kind === 'secret')
    return Secrets.map(({ SecretName, File }) => ({ source: SecretName, target: place('/run/secrets/', File?.Name) }));
  if (kind === 'config')
    return Configs.map(({ ConfigName, File }) => ({ source: ConfigName, target: place('/', File?.Name) }));
  return Mounts.filter(({ Type }) => Type === kind).map(({ Source, Target }) => ({ source: Source, target: Target }));
}

/** The content of a config, which the Engine API encodes in base64. */
export function configText(view: View, name: string): string | undefined {
  const found = Object.values(view.swarm?.configs ?? {}).find((each) => each.name === name);
  return found && new TextDecoder().decode(Uint8Array.from(atob(found.data), (byte) => byte.charCodeAt(0)));
}

/** The content of a file in a volume, from each host that has it. The path starts at the volume's root. */
export const volumeFiles = (view: View, volume: string, path: string): string[] =>
  Object.values(view.hosts).flatMap((host) => host.volumeFiles[volume + path] ?? []);
