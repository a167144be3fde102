import { isPlain } from '../../../lab/script/guards.ts';
import {
  asStored,
  same,
  updateDefaults,
  type DefaultedField,
  type ServiceSpec,
} from '../../../lab/rules/spec-defaults.ts';
import { fieldOf, isVariableName, type AllowList } from '../../../twin/allow-list.ts';
import { serviceFields } from '../../../twin/public-swarm.ts';
import { ellipsis } from './hiding/messages.ts';
import { isPublicLabel } from './hiding/routes.ts';
import type { FieldChange, HiddenChange } from './types.ts';

/* Compares two specs of a service, and names the differences as stack files do. */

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

const written = (name: string): string => renamed[name] ?? name.replace(/(?<=[a-z])(?=[A-Z])/g, '_').toLowerCase();

/** The key in a stack file for a path in a spec. */
function keyOf(path: string): string {
  const [start, key] = keys.find(([each]) => path === each || path.startsWith(`${each}.`)) ?? ['', ''];
  const rest = path.slice(start.length).split('.').filter(Boolean).map(written);
  return [key, ...rest].filter(Boolean).join('.');
}

export const keyOfField = (field: DefaultedField): string =>
  keyOf(field === 'RestartPolicy' ? `TaskTemplate.${field}` : `TaskTemplate.ContainerSpec.${field}`);

const durations = /(Delay|Monitor|Interval|Timeout|StartPeriod|StartInterval|Window|StopGracePeriod)$/;

/** A value as a stack file has it, in one line. */
function shown(value: unknown, path: string): string {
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

type Difference = readonly [path: string, from: unknown, to: unknown];

/** Pairs of different values, by their paths. Lists are compared as a whole. */
function differences(a: unknown, b: unknown, path: string): Difference[] {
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

/** The entries of a list that another one lacks. */
const onlyIn = (list: unknown, other: unknown): unknown[] =>
  (Array.isArray(list) ? list : []).filter((each) => !(Array.isArray(other) && other.some((one) => same(one, each))));

/** A value, or the entries of a list that the other side lacks. */
function only(value: unknown, other: unknown, path: string): string {
  if (!Array.isArray(value)) return shown(value ?? '', path);
  const counterparts = onlyIn(other, value);
  const words = onlyIn(value, other).map((each) => {
    // Entries may differ in settings that their short form leaves out, and that may be free-form.
    const alike = counterparts.find((one) => shown(one, path) === shown(each, path));
    const settings = alike === undefined ? [] : differences(each, alike, '').filter(([, own]) => !isEmpty(own));
    const names = settings.map(([inner]) => written(inner.replace('File.Name', 'Target').replace(/.*\./, '')));
    return shown(each, path) + (names.length > 0 ? ` (${names.join(', ')})` : '');
  });
  return words.join(', ');
}

/** An image without its digest, unless only the digest has changed. */
const images = (from: string, to: string): readonly [string, string] => {
  const [a = '', b = ''] = [from, to].map((image) => image.replace(/@.*/, ''));
  return a === b ? [from.replace(/(@sha256:.{12}).*/, '$1'), to.replace(/(@sha256:.{12}).*/, '$1')] : [a, b];
};

/** Whether a report may show a field's values. The short forms of mounts, networks and files have only names. */
const isHarmless = (path: string): boolean =>
  path.split('.').reduce<AllowList | undefined>(fieldOf, serviceFields) === true ||
  /\.(Mounts|Networks|Secrets|Configs)$/.test(path);

type Values = Pick<FieldChange, 'from' | 'to' | 'hidden'>;

const sides = (from?: string, to?: string): Values => ({ ...(from && { from }), ...(to && { to }) });
const changeOf = (was: unknown, is: unknown): HiddenChange['change'] => (!was ? 'added' : is ? 'changed' : 'removed');

/** Changed `key=value` entries: a row for each key whose values are shown, and one for all other keys. */
function changedEntries([path, a, b]: Difference, showValues: boolean): Values[] {
  const keyIn = (entry: string): string => {
    const key = entry.replace(/=.*/s, '');
    return showValues || free.test(path) || (isVariableName(key) && entry.includes('=')) ? key : ellipsis;
  };
  const byKey = (entries: unknown[]) => new Map(entries.map(String).map((entry) => [keyIn(entry), entry]));
  const [old, next] = [byKey(onlyIn(a, b)), byKey(onlyIn(b, a))];
  const isShown = (entry?: string) =>
    showValues || entry === undefined || (path.endsWith('Labels') && isPublicLabel(entry));
  const changed = [...new Set([...old.keys(), ...next.keys()])];
  const secret = changed.filter((key) => !isShown(old.get(key)) || !isShown(next.get(key)));
  const rows = changed.filter((key) => !secret.includes(key)).map((key) => sides(old.get(key), next.get(key)));
  const listed = (side: typeof old) => secret.flatMap((key) => (side.has(key) ? `${key}=${ellipsis}` : [])).join(', ');
  const hidden = secret.map((key) => ({ key, change: changeOf(old.has(key), next.has(key)) }));
  return hidden.length > 0 ? [...rows, { ...sides(listed(old), listed(next)), hidden }] : rows;
}

function changedValues([path, a, b]: Difference, showValues: boolean): Values[] {
  const entries = free.test(path) || path.endsWith('.Env') ? changedEntries([path, a, b], showValues) : [];
  if (entries.length > 0) return entries;
  if (path === 'TaskTemplate.ContainerSpec.Image') return [sides(...images(String(a), String(b)))];
  if (showValues || isHarmless(path)) return [sides(only(a, b, path), only(b, a, path))];
  const [from, to] = [a, b].map((each) => (isEmpty(each) ? undefined : ellipsis));
  return [{ ...sides(from, to), hidden: [{ change: changeOf(from, to) }] }];
}

/**
 * The differences between the spec of a running service and the next one.
 *
 * @param showValues whether to include the values of free-form fields
 */
export function compareSpecs(from: ServiceSpec, to: ServiceSpec, showValues = false): FieldChange[] {
  return differences(comparable(from), comparable(to), '').flatMap(([path, a, b]) => {
    // SwarmKit replaces tasks for any change to these two.
    const restarts = /^(TaskTemplate|EndpointSpec)\b/.test(path);
    return changedValues([path, a, b], showValues).map((values) => ({ field: keyOf(path), ...values, restarts }));
  });
}
