import type { Path } from '../../../../../lab/rules/compose-project.ts';
import { mapAt, type Draft, type Fields, type Plan } from '../plan.ts';
import { fates, keysWith } from './fates.ts';

/* What a container gets directly: its command, environment, labels, health check and limits. */

const durations = /^(stop_grace_period|interval|timeout|start_period|start_interval|delay|monitor|window)$/;

/** A value of the project, as the stack file has it. */
export function copied(plan: Plan, path: Path, value: unknown): unknown {
  const key = String(path.at(-1));
  const isFreeForm = path.includes('labels') || path.includes('options');
  if (typeof value === 'string')
    return durations.test(key) && !isFreeForm ? plan.quantity(path, value) : plan.text(path, value);
  if (typeof value === 'number')
    return /^(replicas|retries|parallelism|max_attempts)$/.test(key) ? plan.number(path, value) : value;
  if (Array.isArray(value)) return value.map((each, i) => copied(plan, [...path, i], each));
  if (typeof value !== 'object' || value === null) return value;
  const fields = Object.entries(value).filter(([name]) => isFreeForm || !name.startsWith('x-'));
  return Object.fromEntries(fields.map(([name, each]) => [name, copied(plan, [...path, name], each)]));
}

export const words = (plan: Plan, path: Path, list: readonly string[]): string[] =>
  list.map((word, i) =>
    plan.text([...path, i], word, { occurrence: list.slice(0, i).filter((each) => each === word).length }),
  );

function command(plan: Plan, { spec, path, out }: Draft): void {
  const { entrypoint, command: args = [] } = spec;
  const written = words(plan, [...path, 'command'], args);
  if (entrypoint?.join('') === '' && args.length > 0) {
    out['entrypoint'] = written;
    plan.note('empty-entrypoint', [...path, 'entrypoint']);
    return;
  }
  if (entrypoint?.join('')) out['entrypoint'] = words(plan, [...path, 'entrypoint'], entrypoint);
  if (args.length > 0) out['command'] = written;
}

function environment(plan: Plan, { name: service, spec, path, out }: Draft): void {
  const envFiles = (spec.env_file ?? []).map((file) => file.path);
  for (const [name, given] of Object.entries(spec.environment ?? {})) {
    const at = [...path, 'environment', name];
    const origin = plan.read.originOf(at);
    // Swarm expands Go templates in a variable's value.
    const value = given?.replaceAll('{{', '{{"{{"}}') ?? null;
    if (value !== given) plan.gather('template', at, name);
    const isPassedOn = origin?.text === undefined || (origin.text === name && origin.path.at(-1) !== name);
    const { variables } = plan.read;
    const isInFile = origin !== undefined && envFiles.includes(origin.file);
    // With `env_file: .env`, one line may serve the Compose file too, and it should stay one line.
    const isShared = isInFile && variables.get(name) === value && plan.variables.isMentioned(name);
    const isFromFile = isInFile && !isShared;
    // It's the same as `NAME: ${NAME}`.
    const passed = (isPassedOn || isShared) &&
      origin &&
      /^[a-z_]\w*$/i.test(name) && { origin: { ...origin, ...(isShared && { variables }), text: `\${${name}}` } };
    // Without a value, the container doesn't get the variable at all.
    if (value === null && !variables.has(name))
      plan.variables.adopt(`\${${name.replace(/\W.*/s, '')}-}`, { variables });
    mapAt(out, 'environment')[name] =
      value === null
        ? null
        : isFromFile
          ? `\${${plan.variables.define(service, name, value)}}`
          : plan.text(at, value, { isSorted: true, ...passed });
  }
  for (const file of envFiles) plan.gather('env-file', [...path, 'env_file'], plan.shown(file));
}

/** Compose never stops a container that is slow to start, so its `start_period` wasn't chosen with that in mind. */
const isLongStart = (duration = ''): boolean => /h|^([5-9]|\d\d)m(?!s)/.test(duration);

function healthCheck(plan: Plan, { spec: { healthcheck }, path, out, isJob }: Draft): void {
  if (!healthcheck) {
    // The image may have one. A job never passes that of the server whose image it shares.
    out['healthcheck'] = isJob ? { disable: true } : { start_period: '5m' };
    return plan.gather('image-health-check', [], String(path[1]));
  }
  const at = [...path, 'healthcheck'];
  const { test, disable, ...timing } = healthcheck;
  if (disable || test?.[0] === 'NONE') out['healthcheck'] = { disable: true };
  else {
    out['healthcheck'] = {
      ...(test && { test: words(plan, [...at, 'test'], test) }),
      ...(copied(plan, at, timing) as Fields),
      ...(!isLongStart(timing.start_period) && { start_period: '5m' }),
    };
    plan.note('health-check', at);
  }
}

function resources(plan: Plan, { spec, path, deploy }: Draft): void {
  const set = (group: string, key: string, at: Path, value: string | number | undefined): void => {
    if (value === undefined || Number(value) <= 0) return;
    const written =
      key === 'pids' ? value : key === 'cpus' ? plan.text(at, String(value)) : plan.quantity(at, String(value));
    mapAt(deploy, 'resources', group)[key] = written;
    if (at.length === 3) plan.gather('limits', at, String(at[2]));
  };
  set('limits', 'memory', [...path, 'mem_limit'], spec.mem_limit);
  set('limits', 'cpus', [...path, 'cpus'], spec.cpus);
  set('limits', 'pids', [...path, 'pids_limit'], spec.pids_limit);
  set('reservations', 'memory', [...path, 'mem_reservation'], spec.mem_reservation);
  const { limits, reservations } = spec.deploy?.resources ?? {};
  const at = [...path, 'deploy', 'resources'];
  for (const key of ['cpus', 'memory', 'pids'] as const) set('limits', key, [...at, 'limits', key], limits?.[key]);
  for (const key of ['cpus', 'memory'] as const)
    set('reservations', key, [...at, 'reservations', key], reservations?.[key]);
  if (reservations?.pids) plan.gather('dropped', at, 'deploy.resources.reservations.pids');
  if (reservations?.generic_resources)
    mapAt(deploy, 'resources', 'reservations')['generic_resources'] = reservations.generic_resources;
  if (spec.scale === undefined) return;
  deploy['replicas'] = plan.number([...path, 'scale'], spec.scale);
  plan.gather('limits', [...path, 'scale'], 'scale');
}

export function convertSettings(plan: Plan, draft: Draft): void {
  const { spec, path, out, deploy } = draft;
  const keep = (to: Fields, at: Path, from: object, keys: readonly string[]): void => {
    for (const key of keys) to[key] = copied(plan, [...at, key], (from as Fields)[key]);
  };
  keep(out, path, spec, [...keysWith('kept', fates.service, spec), ...(spec.labels ? ['labels'] : [])]);
  keep(deploy, [...path, 'deploy'], spec.deploy ?? {}, keysWith('kept', fates.deploy, spec.deploy));
  for (const key of keysWith('dropped', fates.service, spec)) plan.gather('dropped', [...path, key], key);
  for (const file of spec.label_file ?? []) plan.gather('label-file', [...path, 'label_file'], plan.shown(file));
  for (const rule of [command, environment, healthCheck, resources]) rule(plan, draft);
}
