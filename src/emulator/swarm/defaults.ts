import type { TaskSpec } from '../api/index.ts';
import { same } from './same.ts';

/*
 * SwarmKit replaces a task when its spec differs from the service's as stored, so spelling out a default restarts tasks.
 * `docker service inspect` fills in these defaults (moby/swarmkit api/defaults InterpolateService), and thereby hides the
 * difference.
 */

/** The fields of a task's spec that `docker service inspect` fills in. */
export const defaultedFields = ['StopGracePeriod', 'DNSConfig', 'RestartPolicy'] as const;

export type DefaultedField = (typeof defaultedFields)[number];

const defaults = {
  StopGracePeriod: 10_000_000_000,
  DNSConfig: {},
  RestartPolicy: { Condition: 'any', Delay: 5_000_000_000, MaxAttempts: 0 },
} as const;

export const updateDefaults = {
  Parallelism: 1,
  FailureAction: 'pause',
  Monitor: 5_000_000_000,
  MaxFailureRatio: 0,
  Order: 'stop-first',
} as const;

const valueOf = (spec: TaskSpec, field: DefaultedField): unknown =>
  field === 'RestartPolicy' ? spec.RestartPolicy : spec.ContainerSpec?.[field];

/** A spec with another value in one field; undefined removes the field. */
function withValue(spec: TaskSpec, field: DefaultedField, value: unknown): TaskSpec {
  const set = <T extends object>(parent: T): T => {
    const { [field]: _old, ...rest } = parent as Record<string, unknown>;
    return (value === undefined ? rest : { ...parent, [field]: value }) as T;
  };
  if (field === 'RestartPolicy') return set(spec);
  return spec.ContainerSpec ? { ...spec, ContainerSpec: set(spec.ContainerSpec) } : spec;
}

/** A spec in which one field is spelled as in another spec. */
export const spelledLike = (spec: TaskSpec, other: TaskSpec, field: DefaultedField): TaskSpec =>
  withValue(spec, field, valueOf(other, field));

const filledIn = (spec: TaskSpec, field: DefaultedField): unknown =>
  field === 'RestartPolicy' ? { ...defaults[field], ...spec[field] } : (valueOf(spec, field) ?? defaults[field]);

/** A spec as `docker service inspect` shows it. */
export const withDefaults = (spec: TaskSpec): TaskSpec =>
  defaultedFields.reduce((result, field) => withValue(result, field, filledIn(spec, field)), spec);

/** The shortest spec that `docker service inspect` shows in the same way. */
export function withoutDefaults(spec: TaskSpec): TaskSpec {
  const { Delay, ...policy } = spec.RestartPolicy ?? {};
  const short = Delay === defaults.RestartPolicy.Delay ? { ...spec, RestartPolicy: policy } : spec;
  return defaultedFields
    .filter((field) => same(filledIn(spec, field), defaults[field]))
    .reduce((result, field) => withValue(result, field, undefined), short);
}

/**
 * A spec without the distinctions that get lost on the way to SwarmKit (moby daemon/cluster/convert): a restart policy always
 * has a condition and a number of attempts, and a mount has no consistency.
 */
export function asStored(spec: TaskSpec): TaskSpec {
  const { RestartPolicy, ContainerSpec } = spec;
  const Mounts = ContainerSpec?.Mounts?.map(({ Consistency: _dropped, ...mount }) => mount);
  return {
    ...spec,
    ...(RestartPolicy && { RestartPolicy: { Condition: 'any', MaxAttempts: 0, ...RestartPolicy } }),
    ...(Mounts && { ContainerSpec: { ...ContainerSpec, Mounts } }),
  };
}

/** Whether `docker service inspect` shows the same value in a field of both specs. */
export const looksAlike = (a: TaskSpec, b: TaskSpec, field: DefaultedField): boolean =>
  same(filledIn(a, field), filledIn(b, field));

/** Whether a field differs between two specs, but only because one of them spells out a default. */
export const isRespelled = (a: TaskSpec, b: TaskSpec, field: DefaultedField): boolean =>
  looksAlike(a, b, field) && !same(valueOf(asStored(a), field), valueOf(asStored(b), field));
