import { databaseName, isDatabaseServer, oneOffJobNames } from '../../../../../lab/rules/workloads.ts';
import { mapAt, type Draft, type Plan } from '../plan.ts';
import { unbuilt } from './data-folders.ts';
import { hasWorkingCheck } from './health-check.ts';
import { copied } from './settings.ts';

/* When a service's tasks start, restart and get replaced. */

/** How the other services wait for one. */
const conditionsFor = (plan: Plan, name: string): string[] =>
  Object.values(plan.read.project.services).flatMap((other) => other.depends_on?.[name]?.condition ?? []);

function restartOf({ spec }: Draft): { condition: string; attempts: number | undefined } {
  const policy = spec.deploy?.restart_policy;
  const [name = 'no', attempts] = (policy ? (policy.condition ?? 'any') : (spec.restart ?? 'no')).split(':');
  // Compose takes the names of `restart` as a condition too.
  const condition = name === 'on-failure' ? name : /^(any|always|unless-stopped)$/.test(name) ? 'any' : 'none';
  return { condition, attempts: policy ? policy.max_attempts : attempts ? Number(attempts) : undefined };
}

export const isAwaited = (plan: Plan, name: string): boolean =>
  conditionsFor(plan, name).includes('service_completed_successfully');

export function isOneOff(plan: Plan, draft: Draft): boolean {
  const { name, spec } = draft;
  if (spec.deploy?.mode?.endsWith('job') || isAwaited(plan, name)) return true;
  return restartOf(draft).condition !== 'any' && !spec.ports && !spec.healthcheck && oneOffJobNames.test(name);
}

const takesRequests = ({ spec }: Draft): boolean =>
  Boolean(spec.ports ?? spec.expose) || Object.keys(spec.labels ?? {}).some((key) => key.startsWith('traefik.http.'));

/** A job waits this often, for 5 seconds each, until what it depends on is up. */
const JOB_ATTEMPTS = 60;

function restarts(plan: Plan, draft: Draft): void {
  const { name, spec, path, deploy } = draft;
  const { condition, attempts } = restartOf(draft);
  const own = copied(plan, [...path, 'deploy', 'restart_policy'], spec.deploy?.restart_policy ?? {}) as object;
  const waits = Object.keys(spec.depends_on ?? {});
  const at = [...path, 'restart'];
  if (waits.length > 0) plan.note('depends-on', [...path, 'depends_on'], { names: waits.join(', ') });
  if (draft.isJob) {
    deploy['mode'] = spec.deploy?.mode?.startsWith('global') ? 'global-job' : 'replicated-job';
    // Another service's name only resolves once it's up, so a job may be too early without saying that it waits.
    const mayBeEarly = waits.length > 0 || isAwaited(plan, name);
    const retries = mayBeEarly ? JOB_ATTEMPTS : attempts;
    deploy['restart_policy'] =
      condition === 'none' && !mayBeEarly
        ? { condition }
        : { delay: '5s', ...own, condition: 'on-failure', ...(retries && { max_attempts: retries }) };
    for (const key of ['update_config', 'rollback_config'] as const)
      if (deploy[key]) plan.gather('dropped', at, `deploy.${key}`);
    deploy['update_config'] = deploy['rollback_config'] = undefined;
    plan.note('job', path);
    return;
  }
  const isServer =
    takesRequests(draft) || spec.healthcheck || isDatabaseServer(spec) || databaseName.test(spec.image ?? name);
  // What may be a one-off mustn't run again once it has succeeded.
  const now = condition === 'none' ? (isServer ? 'any' : 'on-failure') : condition;
  // Attempts would be used up while a dependency starts.
  const limit = waits.length > 0 || condition === 'none' ? undefined : attempts;
  deploy['restart_policy'] = { ...own, condition: now, max_attempts: limit };
  if (now !== condition || limit !== attempts || !spec.deploy?.restart_policy)
    plan.note(now === 'any' ? 'restart' : 'restart-on-failure', at);
}

function updates(plan: Plan, draft: Draft): void {
  const { name, spec, path, out, deploy } = draft;
  const { update_config: update, rollback_config: rollback, placement, mode } = spec.deploy ?? {};
  if (draft.hasData) {
    mapAt(deploy, 'update_config')['order'] = 'stop-first';
    if (rollback?.order) mapAt(deploy, 'rollback_config')['order'] = 'stop-first';
    plan.note('stop-first', path);
    return;
  }
  const holdsPort = spec.network_mode === 'host' || JSON.stringify(out['ports'] ?? []).includes('"mode":"host"');
  const canOverlap =
    !holdsPort &&
    mode !== 'global' &&
    !placement?.max_replicas_per_node &&
    !databaseName.test(`${name} ${unbuilt(plan, spec).spec.image ?? ''}`);
  // Two schedulers or queue workers at once may do something twice, so only servers overlap.
  const isServer = takesRequests(draft) || (spec.build && conditionsFor(plan, name).length > 0);
  if (!canOverlap || !isServer || update?.order) return;
  deploy['update_config'] = { order: 'start-first', failure_action: 'rollback', ...mapAt(deploy, 'update_config') };
  deploy['rollback_config'] = { order: 'start-first', ...mapAt(deploy, 'rollback_config') };
  plan.note(hasWorkingCheck(spec.healthcheck) ? 'start-first' : 'needs-health-check', path);
}

export function convertLifecycle(plan: Plan, draft: Draft): void {
  restarts(plan, draft);
  if (!draft.isJob) updates(plan, draft);
}
