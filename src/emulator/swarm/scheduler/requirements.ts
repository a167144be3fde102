import type { Node, Task } from '../objects.ts';
import { matches, parseConstraints } from './constraint.ts';
import { amountsOf, claimOf, type Load } from './load.ts';

/** A node with what it has to do. */
export interface Site {
  readonly node: Node;
  readonly load: Load;
}

/** The parts of a task that decide where it can run. */
export type Applicant = Pick<Task, 'serviceId' | 'spec' | 'networks' | 'endpoint'>;

/** `Volume/nfs` and the like; the tag `latest` may be left out. */
const plugin = (type: string, name: string): string => `${type}/${name.replace(/:latest$/, '')}`;

function pluginsFor({ spec, networks }: Applicant): string[] {
  const volumes = (spec.ContainerSpec?.Mounts ?? []).map((mount) => mount.VolumeOptions?.DriverConfig?.Name);
  const log = spec.LogDriver?.Name;
  return [
    ...volumes.flatMap((driver) => (driver && driver !== 'local' ? [plugin('Volume', driver)] : [])),
    ...networks.map(({ network }) => plugin('Network', network.spec.Driver || 'overlay')),
    ...(log && log !== 'none' ? [plugin('Log', log)] : []),
  ];
}

/** Images and machines name the same architecture differently. */
const architecture = (name = ''): string => ({ x86_64: 'amd64', aarch64: 'arm64' })[name] ?? name;

/** All that a task asks of its node. */
const wishesOf = (task: Applicant) => ({
  ...claimOf(task),
  serviceId: task.serviceId,
  plugins: pluginsFor(task),
  constraints: parseConstraints(task.spec.Placement?.Constraints),
  platforms: task.spec.Placement?.Platforms ?? [],
  /** Tasks of the service on one node; 0: any number. */
  most: task.spec.Placement?.MaxReplicas ?? 0,
});

type Wishes = ReturnType<typeof wishesOf>;

export type RequirementName =
  | 'available'
  | 'resources'
  | 'plugins'
  | 'constraints'
  | 'platform'
  | 'ports'
  | 'max-replicas';

export interface Requirement {
  readonly name: RequirementName;
  readonly met: (wishes: Wishes, site: Site) => boolean;
  /** What users read when nodes do not meet it; `nodes` is `1 node`, `2 nodes` … */
  readonly unmet: (nodes: string) => string;
}

/** A node that fails several requirements is reported for the first. */
const requirements: readonly Requirement[] = [
  {
    name: 'available',
    met: (_, { node }) => node.status.state === 'ready' && node.spec.Availability === 'active',
    unmet: (nodes) => `${nodes} not available for new tasks`,
  },
  {
    name: 'resources',
    met: ({ memory, cpus, devices }, { node, load }) => {
      // A node whose tasks reserve more than it has still takes those that reserve nothing.
      if (memory <= 0 && cpus <= 0 && devices.length === 0) return true;
      const { MemoryBytes = 0, NanoCPUs = 0, GenericResources } = node.description?.Resources ?? {};
      const capacity = (kind: string): number =>
        amountsOf(GenericResources).reduce((sum, [each, units]) => sum + (each === kind ? units : 0), 0);
      const hasDevices = devices.every(([kind, units]) => load.devicesOf(kind) + units <= capacity(kind));
      return hasDevices && load.memory + memory <= MemoryBytes && load.cpus + cpus <= NanoCPUs;
    },
    unmet: (nodes) => `insufficient resources on ${nodes}`,
  },
  {
    name: 'plugins',
    met: ({ plugins }, { node }) => {
      if (plugins.length === 0) return true;
      const installed = (node.description?.Engine.Plugins ?? []).map(({ Type, Name }) => plugin(Type, Name));
      return plugins.every((needed) => installed.includes(needed));
    },
    unmet: (nodes) => `missing plugin on ${nodes}`,
  },
  {
    name: 'constraints',
    met: ({ constraints }, { node }) => constraints.every((constraint) => matches(constraint, node)),
    unmet: (nodes) => `scheduling constraints not satisfied on ${nodes}`,
  },
  {
    name: 'platform',
    met: ({ platforms }, { node: { description } }) =>
      platforms.length === 0 ||
      platforms.some(
        ({ OS, Architecture }) =>
          description &&
          (!OS || OS === description.Platform.OS) &&
          (!Architecture || architecture(Architecture) === architecture(description.Platform.Architecture)),
      ),
    unmet: (nodes) => `unsupported platform on ${nodes}`,
  },
  {
    name: 'ports',
    met: ({ ports }, { load }) => !ports.some((port) => load.uses(port)),
    unmet: (nodes) => `host-mode port already in use on ${nodes}`,
  },
  {
    name: 'max-replicas',
    met: ({ most, serviceId }, { load }) => most === 0 || load.tasksOf(serviceId) < most,
    unmet: () => 'max replicas per node limit exceed',
  },
];

/** Tells of each node which requirement of the task it does not meet, if any. */
export function examine(task: Task): (site: Site) => Requirement | undefined {
  const wishes = wishesOf(task);
  return (site) => requirements.find(({ met }) => !met(wishes, site));
}

/** All requirements of a task that a node doesn't meet. */
export function unmetBy(task: Applicant, site: Site): RequirementName[] {
  const wishes = wishesOf(task);
  return requirements.filter(({ met }) => !met(wishes, site)).map(({ name }) => name);
}

/** Puts into words what nodes were refused for, one entry for each node; the most frequent reason comes first. */
export function explain(refusals: readonly Requirement[]): string {
  return requirements
    .map(({ unmet }, i) => ({ unmet, times: refusals.filter((refusal) => refusal === requirements[i]).length }))
    .filter(({ times }) => times > 0)
    .sort((a, b) => b.times - a.times)
    .map(({ unmet, times }) => unmet(times === 1 ? '1 node' : `${String(times)} nodes`))
    .join('; ');
}
