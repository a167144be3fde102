import type { ServiceView } from '../../lab/index.ts';
import { serviceNamed } from './lookup.ts';
import { fieldWords } from './fields.ts';
import { messages } from './messages.ts';
import { terms } from './messages/terms.ts';
import { compare, met, stateless, unmet, type Comparison, type Predicate, type Judgement } from './predicate.ts';
import { say, type Text } from '../../i18n/text.ts';
import { wantedValue } from './shortfalls.ts';

type Value = string | number | undefined;
type Spec = ServiceView['spec'];

const update = (spec: Spec): NonNullable<Spec['UpdateConfig']> | undefined => spec.UpdateConfig;
const container = (spec: Spec): NonNullable<Spec['TaskTemplate']['ContainerSpec']> | undefined =>
  spec.TaskTemplate.ContainerSpec;

/** Fields of a service's spec that checks can compare. Durations are nanoseconds, memory is bytes. */
const fields = {
  replicas: (spec: Spec): Value => spec.Mode.Replicated?.Replicas,
  'restart.condition': (spec: Spec): Value => spec.TaskTemplate.RestartPolicy?.Condition ?? 'any',
  'restart.delay': (spec: Spec): Value => spec.TaskTemplate.RestartPolicy?.Delay ?? 5e9,
  'restart.maxAttempts': (spec: Spec): Value => spec.TaskTemplate.RestartPolicy?.MaxAttempts ?? 0,
  'update.delay': (spec: Spec): Value => update(spec)?.Delay ?? 0,
  'update.parallelism': (spec: Spec): Value => update(spec)?.Parallelism ?? 1,
  'update.order': (spec: Spec): Value => update(spec)?.Order ?? 'stop-first',
  'update.failureAction': (spec: Spec): Value => update(spec)?.FailureAction ?? 'pause',
  'limits.memory': (spec: Spec): Value => spec.TaskTemplate.Resources?.Limits?.MemoryBytes,
  'reservations.memory': (spec: Spec): Value => spec.TaskTemplate.Resources?.Reservations?.MemoryBytes,
  'placement.maxPerNode': (spec: Spec): Value => spec.TaskTemplate.Placement?.MaxReplicas,
  /** The label over whose values the tasks are spread first. */
  'placement.spread': (spec: Spec): Value => spec.TaskTemplate.Placement?.Preferences?.[0]?.Spread.SpreadDescriptor,
  'endpoint.mode': (spec: Spec): Value => spec.EndpointSpec?.Mode ?? 'vip',
  'health.command': (spec: Spec): Value => container(spec)?.Healthcheck?.Test?.slice(1).join(' '),
  image: (spec: Spec): Value => container(spec)?.Image?.split('@')[0],
} as const;

export type SpecField = keyof typeof fields;
export const specFields = Object.keys(fields) as readonly SpecField[];

const units: readonly (readonly [number, string])[] = [
  [3600e9, 'h'],
  [60e9, 'm'],
  [1e9, 's'],
  [1e6, 'ms'],
];

const mebibyte = 2 ** 20;

/** A field's value as the command's flag takes it: `10s` for a delay, `64M` for memory. */
function asFlagValue(field: SpecField, value: Value): Value {
  if (typeof value !== 'number') return value;
  if (field.endsWith('.memory') && value > 0 && value % mebibyte === 0) return `${value / mebibyte}M`;
  if (!field.endsWith('.delay')) return value;
  const unit = units.find(([size]) => value >= size && value % size === 0);
  return unit ? `${value / unit[0]}${unit[1]}` : `${value / 1e9}s`;
}

/**
 * Compares a field of a service's spec with a value. Strings support `=` and `!=` only.
 * @param want durations in nanoseconds, memory in bytes; undefined: the field is not set
 */
export function spec(S: string, path: SpecField, operator: Comparison, want: Value): Predicate {
  return stateless(`spec(${S},${path}${operator}${asFlagValue(path, want) ?? 'unset'})`, (now) => {
    const service = serviceNamed(now, S);
    if (!service) return unmet(messages.missing, { S });
    const have = fields[path](service.spec);
    const holds =
      typeof have === 'number' && typeof want === 'number'
        ? compare(have, operator, want)
        : operator === (have === want ? '=' : '!=');
    return holds ? met : mismatch(S, fieldWords[path]!, asFlagValue(path, have), operator, asFlagValue(path, want));
  });
}

function mismatch(S: string, path: Text, have: Value, operator: Comparison, want: Value): Judgement {
  if (have === undefined) return unmet(messages.unset, { S, path });
  if (want === undefined || operator === '!=') return unmet(messages.stillSet, { S, path, have: String(have) });
  return unmet(messages.spec, { S, path, have: String(have), want: wantedValue(operator, want) });
}

/** The service has a label, or an environment variable, with this value. */
export function has(S: string, kind: 'label' | 'env', key: string, want: string): Predicate {
  return stateless(`spec(${S},${kind} ${key}=${want})`, (now) => {
    const service = serviceNamed(now, S);
    if (!service) return unmet(messages.missing, { S });
    const have =
      kind === 'label'
        ? service.spec.Labels[key]
        : container(service.spec)
            ?.Env?.find((line) => line.startsWith(`${key}=`))
            ?.slice(key.length + 1);
    if (have === want) return met;
    if (have === undefined) return unmet(messages.lacks, { S, what: terms[kind], want: `${key}=${want}` });
    return mismatch(S, say(terms[`${kind}Named`], { key }), have, '=', want);
  });
}
