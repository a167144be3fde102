import type { ServiceSpec } from '../emulator/api/index.ts';

/* Compares two specs of a service, and names the differences as stack files do. */

export interface FieldDifference {
  /** Such as `deploy.replicas`. */
  readonly field: string;
  readonly from?: string;
  readonly to?: string;
  /** Whether SwarmKit replaces tasks for it: it is part of the task template or of the endpoint. */
  readonly restarts: boolean;
}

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
  ['Mode', 'deploy.mode'],
  ['UpdateConfig', 'deploy.update_config'],
  ['RollbackConfig', 'deploy.rollback_config'],
];

/** Fields whose names in stack files are others than their own in lower case, with underscores. */
const renamed: Readonly<Record<string, string>> = { NanoCPUs: 'cpus', MemoryBytes: 'memory' };

const written = (name: string): string => renamed[name] ?? name.replace(/(?<=[a-z])(?=[A-Z])/g, '_').toLowerCase();

/** The key in a stack file for a path in a spec. */
function keyOf(path: string): string {
  const [start, key] = keys.find(([each]) => path === each || path.startsWith(`${each}.`)) ?? ['', ''];
  const rest = path.slice(start.length).split('.').filter(Boolean).map(written);
  return [key, ...rest].filter(Boolean).join('.');
}

const durations = /(Delay|Monitor|Interval|Timeout|StartPeriod|StartInterval|Window|StopGracePeriod)$/;
const secret = /pass|secret|token|key|credential/i;

/** A value as a stack file has it, in one line. */
function shown(value: unknown, path: string): string {
  if (typeof value === 'number' && durations.test(path)) return `${value / 1e9}s`;
  if (typeof value === 'number' && path.endsWith('NanoCPUs')) return String(value / 1e9);
  if (typeof value === 'number' && path.endsWith('MemoryBytes')) return `${Math.round(value / 2 ** 20)}M`;
  if (typeof value !== 'object' || value === null) return String(value);
  const part = value as Readonly<Record<string, string | number | undefined>>;
  if (path.endsWith('.Ports')) return `${part['PublishedPort'] ?? ''}:${part['TargetPort'] ?? ''}`;
  if (path.endsWith('.Mounts')) return `${part['Source'] ?? ''}:${part['Target'] ?? ''}`;
  const name = part['SecretName'] ?? part['ConfigName'] ?? part['Target'];
  return typeof name === 'string' ? name : JSON.stringify(value);
}

/** A variable of a container; the value of one that sounds secret is hidden. */
const variable = (text: string): string => (secret.test(text.split('=')[0] ?? '') ? text.replace(/=.*/s, '=…') : text);

const isPlain = (value: unknown): value is Readonly<Record<string, unknown>> =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

const isSame = (a: unknown, b: unknown): boolean => JSON.stringify(a) === JSON.stringify(b);

const isEmpty = (value: unknown): boolean =>
  value === undefined ||
  value === null ||
  value === '' ||
  (Array.isArray(value) && value.length === 0) ||
  (isPlain(value) && Object.values(value).every(isEmpty));

/** Maps whose keys are the author's own words. They are compared as lists of `key=value`. */
const free = /(^|\.)(Labels|Options|Sysctls|DriverOpts)$/;

/** The entries of such a map, without those that the client writes by itself. */
const entriesOf = (map: unknown): string[] =>
  Object.entries(isPlain(map) ? map : {}).flatMap(([key, value]) =>
    key.startsWith('com.docker.stack.') ? [] : [`${key}=${String(value)}`],
  );

/** What the client writes where the file says nothing. */
const defaults: Readonly<Record<string, unknown>> = { Parallelism: 1, MaxFailureRatio: 0, Order: 'stop-first' };

const isDefault = (value: unknown, path: string): boolean =>
  isEmpty(value) || defaults[path.replace(/.*\./, '')] === value;

/** Pairs of different values, by their paths. Lists are compared as a whole. */
function* differences(a: unknown, b: unknown, path: string): Generator<readonly [string, unknown, unknown]> {
  if (free.test(path)) {
    const [own, other] = [entriesOf(a), entriesOf(b)];
    if (!isSame(own, other)) yield [path, own, other];
    return;
  }
  if (isSame(a, b) || (isDefault(a, path) && isDefault(b, path))) return;
  const [left, right] = [isEmpty(a) ? {} : a, isEmpty(b) ? {} : b];
  if (isPlain(left) && isPlain(right)) {
    for (const name of new Set([...Object.keys(left), ...Object.keys(right)]))
      yield* differences(left[name], right[name], path === '' ? name : `${path}.${name}`);
  } else yield [path, a, b];
}

/** The entries of a list that another one lacks. */
function only(list: unknown, other: unknown, path: string): string | undefined {
  if (!Array.isArray(list)) return isEmpty(list) ? undefined : shown(list, path);
  const others = (Array.isArray(other) ? other : []).map((each) => JSON.stringify(each));
  const own = list.filter((each) => !others.includes(JSON.stringify(each)));
  const words = own.map((each) => (/\.(Env|Options)$/.test(path) ? variable(String(each)) : shown(each, path)));
  return words.length === 0 ? undefined : words.join(', ');
}

/** An image without its digest, unless only the digest has changed. */
const images = (from: string, to: string): readonly [string, string] => {
  const [a = '', b = ''] = [from, to].map((image) => image.replace(/@.*/, ''));
  return a === b ? [from.replace(/(@sha256:.{12}).*/, '$1'), to.replace(/(@sha256:.{12}).*/, '$1')] : [a, b];
};

/** The differences between the spec of a running service and the next one. */
export function compareSpecs(from: ServiceSpec, to: ServiceSpec): FieldDifference[] {
  const found: FieldDifference[] = [];
  for (const [path, a, b] of differences(from, to, '')) {
    const isImage = path === 'TaskTemplate.ContainerSpec.Image';
    const [before, after] = isImage ? images(String(a), String(b)) : [only(a, b, path), only(b, a, path)];
    found.push({
      field: keyOf(path),
      ...(before === undefined ? {} : { from: before }),
      ...(after === undefined ? {} : { to: after }),
      restarts: /^(TaskTemplate|EndpointSpec)\b/.test(path),
    });
  }
  return found;
}
