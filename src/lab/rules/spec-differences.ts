import { isPlain } from '../script/guards.ts';
import { asStored, same, updateDefaults, type ServiceSpec } from './spec-defaults.ts';

/* Finds the differences between two specs of a service, and names them as stack files do. */

/** Parts of a spec, with their keys in stack files. The first that fits a path is used. */
const keys: readonly (readonly [path: string, key: string])[] = [
  ['TaskTemplate.ContainerSpec.Image', 'image'],
  ['TaskTemplate.ContainerSpec.Command', 'entrypoint'],
  ['TaskTemplate.ContainerSpec.Args', 'command'],
  ['TaskTemplate.ContainerSpec.Env', 'environment'],
  ['TaskTemplate.ContainerSpec.Dir', 'working_dir'],
  ['TaskTemplate.ContainerSpec.TTY', 'tty'],
  ['TaskTemplate.ContainerSpec.OpenStdin', 'stdin_open'],
  ['TaskTemplate.ContainerSpec.Mounts', 'volumes'],
  ['TaskTemplate.ContainerSpec.Hosts', 'extra_hosts'],
  ['TaskTemplate.ContainerSpec.DNSConfig.Nameservers', 'dns'],
  ['TaskTemplate.ContainerSpec.DNSConfig.Search', 'dns_search'],
  ['TaskTemplate.ContainerSpec.DNSConfig', 'dns'],
  ['TaskTemplate.ContainerSpec.CapabilityAdd', 'cap_add'],
  ['TaskTemplate.ContainerSpec.CapabilityDrop', 'cap_drop'],
  ['TaskTemplate.ContainerSpec.Privileges', 'credential_spec'],
  ['TaskTemplate.ContainerSpec', ''],
  ['TaskTemplate.Resources', 'deploy.resources'],
  ['TaskTemplate.RestartPolicy', 'deploy.restart_policy'],
  ['TaskTemplate.Placement.MaxReplicas', 'deploy.placement.max_replicas_per_node'],
  ['TaskTemplate.Placement', 'deploy.placement'],
  ['TaskTemplate.Networks', 'networks'],
  ['TaskTemplate.LogDriver.Name', 'logging.driver'],
  ['TaskTemplate.LogDriver', 'logging'],
  ['TaskTemplate.ForceUpdate', 'docker service update --force'],
  ['EndpointSpec.Ports', 'ports'],
  ['EndpointSpec.Mode', 'deploy.endpoint_mode'],
  ['Labels', 'deploy.labels'],
  ['Mode.Replicated.Replicas', 'deploy.replicas'],
  ['Mode.ReplicatedJob.TotalCompletions', 'deploy.replicas'],
  ['Mode', 'deploy.mode'],
  ['UpdateConfig', 'deploy.update_config'],
  ['RollbackConfig', 'deploy.rollback_config'],
];

/** Fields whose names in stack files are others than their own in lower case, with underscores. */
const renamed: Readonly<Record<string, string>> = { NanoCPUs: 'cpus', MemoryBytes: 'memory' };

export const written = (name: string): string =>
  renamed[name] ?? name.replace(/(?<=[a-z])(?=[A-Z])/g, '_').toLowerCase();

/** The key in a stack file for a path in a spec. */
export function keyOf(path: string): string {
  const [start, key] = keys.find(([each]) => path === each || path.startsWith(`${each}.`)) ?? ['', ''];
  const rest = path.slice(start.length).split('.').filter(Boolean).map(written);
  return [key, ...rest].filter(Boolean).join('.');
}

const durations = /(Delay|Monitor|Interval|Timeout|StartPeriod|StartInterval|Window|StopGracePeriod)$/;

/** A value as a stack file has it, in one line. */
export function shown(value: unknown, path: string): string {
  if (typeof value === 'number' && durations.test(path)) return `${value / 1e9}s`;
  if (typeof value === 'number' && path.endsWith('NanoCPUs')) return String(value / 1e9);
  if (typeof value === 'number' && path.endsWith('MemoryBytes')) return `${Math.round(value / 2 ** 20)}M`;
  if (typeof value !== 'object' || value === null) return String(value);
  const part = value as Readonly<Record<string, string | number | undefined>>;
  if (path.endsWith('.Ports')) {
    const { PublishedPort = '', TargetPort = '', Protocol = 'tcp', PublishMode } = part;
    return `${PublishedPort}:${TargetPort}${Protocol === 'tcp' ? '' : `/${Protocol}`}${PublishMode === 'host' ? ' (host)' : ''}`;
  }
  if (path.endsWith('.Mounts'))
    return `${part['Source'] ?? part['Type'] ?? ''}:${part['Target'] ?? ''}${part['ReadOnly'] ? ':ro' : ''}`;
  const name = part['SecretName'] ?? part['ConfigName'] ?? part['Target'];
  return typeof name === 'string' ? name : JSON.stringify(value);
}

/** Maps whose keys are the author's own words. They are compared as lists of `key=value`. */
export const free = /(^|\.)(Labels|Options|Sysctls|DriverOpts)$/;

/** The entries of such a map, without those that the client writes by itself. */
const entriesOf = (map: unknown): string[] =>
  Object.entries(isPlain(map) ? map : {})
    .flatMap(([key, value]) => (key.startsWith('com.docker.stack.') ? [] : [`${key}=${String(value)}`]))
    .sort();

/** A spec without the distinctions that make no difference to the swarm, and without what the client adds by itself. */
function comparable({ UpdateConfig, RollbackConfig, TaskTemplate, Mode, ...spec }: ServiceSpec): unknown {
  const { Placement, RestartPolicy, ContainerSpec, ...task } = asStored(TaskTemplate);
  const withoutDefaults = (config: object = {}): object =>
    Object.fromEntries(Object.entries(config).filter(([key, value]) => !same(value, Reflect.get(updateDefaults, key))));
  return {
    ...spec,
    TaskTemplate: {
      ContainerSpec: { ...ContainerSpec, PullOptions: undefined },
      ...task,
      RestartPolicy: RestartPolicy && { ...RestartPolicy, MaxAttempts: RestartPolicy.MaxAttempts || undefined },
      Placement: { ...Placement, Platforms: undefined },
    },
    Mode: Mode.ReplicatedJob ? { ReplicatedJob: { TotalCompletions: Mode.ReplicatedJob.TotalCompletions } } : Mode,
    UpdateConfig: withoutDefaults(UpdateConfig),
    RollbackConfig: withoutDefaults(RollbackConfig),
  };
}

export type Difference = readonly [path: string, from: unknown, to: unknown];

/** Pairs of different values, by their paths. Lists are compared as a whole. */
export function differences(a: unknown, b: unknown, path: string): Difference[] {
  if (free.test(path)) return same(entriesOf(a), entriesOf(b)) ? [] : [[path, entriesOf(a), entriesOf(b)]];
  if (same(a, b)) return [];
  const [left, right] = [a ?? {}, b ?? {}];
  if (!isPlain(left) || !isPlain(right)) return [[path, a, b]];
  const inner = [...new Set([...Object.keys(left), ...Object.keys(right)])].flatMap((name) =>
    differences(left[name], right[name], path === '' ? name : `${path}.${name}`),
  );
  // For SwarmKit, an empty section such as `limits: {}` differs from none.
  return inner.length === 0 && !(a && b) ? [[path, a, b]] : inner;
}

export const specDifferences = (from: ServiceSpec, to: ServiceSpec): Difference[] =>
  differences(comparable(from), comparable(to), '');
