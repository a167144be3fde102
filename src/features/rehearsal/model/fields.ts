import { isPlain } from '../../../lab/script/guards.ts';
import { same, type DefaultedField, type ServiceSpec } from '../../../lab/rules/spec-defaults.ts';
import {
  differences,
  free,
  keyOf,
  shown,
  specDifferences,
  written,
  type Difference,
} from '../../../lab/rules/spec-differences.ts';
import { fieldOf, isVariableName, type AllowList } from '../../../twin/allow-list.ts';
import { serviceFields } from '../../../twin/public-swarm.ts';
import { ellipsis } from './hiding/messages.ts';
import { isPublicLabel } from './hiding/routes.ts';
import type { FieldChange, HiddenChange } from './types.ts';

/* The differences between two specs of a service, with the values that a report may show. */

export const keyOfField = (field: DefaultedField): string =>
  keyOf(field === 'RestartPolicy' ? `TaskTemplate.${field}` : `TaskTemplate.ContainerSpec.${field}`);

const isEmpty = (value: unknown): boolean =>
  value === undefined ||
  value === null ||
  value === '' ||
  (Array.isArray(value) && value.length === 0) ||
  (isPlain(value) && Object.values(value).every(isEmpty));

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
  return specDifferences(from, to).flatMap(([path, a, b]) => {
    // SwarmKit replaces tasks for any change to these two.
    const restarts = /^(TaskTemplate|EndpointSpec)\b/.test(path);
    return changedValues([path, a, b], showValues).map((values) => ({ field: keyOf(path), ...values, restarts }));
  });
}
