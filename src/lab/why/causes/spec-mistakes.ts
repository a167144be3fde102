import type { Task } from '../../../emulator/swarm/objects.ts';
import type { Cause } from '../cause.ts';
import { originOf, type Entry } from '../entries.ts';
import { byInput, isWithin } from './inputs.ts';
import type { Past } from '../past.ts';
import { whoSet } from './settings.ts';

/* Settings that Swarm accepts, but that may explain a surprise. */

const secretsFolder = '/run/secrets/';

/** Notes that a task's variables or arguments name a secret's file which the task doesn't have. */
export function missingSecret(past: Past, task: Task): Cause[] {
  const { Env, Command, Args, Secrets, Configs, Mounts } = task.spec.ContainerSpec ?? {};
  const mounted = [
    ...(Secrets ?? []).map(({ File }) => File?.Name.replace(/^(?!\/)/, secretsFolder)),
    ...(Configs ?? []).map(({ File }) => File?.Name),
    ...(Mounts ?? []).map(({ Target }) => Target),
  ];
  const path = [Env, Command, Args]
    .flat()
    .join(' ')
    .match(/\/run\/secrets\/[\w./-]+/g)
    ?.find((each) => !mounted.some((target) => target && isWithin(each, target)));
  return path ? [past.atCreationOf(task).event('stack.ungranted', { service: task.serviceName, path })] : [];
}

const hasRoute = (labels?: object | null): boolean =>
  Object.keys(labels ?? {}).some((key) => key.startsWith('traefik.'));

/** The services whose Traefik labels are only on their containers. */
export const misplacedLabels = (past: Past): Cause[] =>
  past
    .list('service')
    .filter(({ spec }) => hasRoute(spec.TaskTemplate.ContainerSpec?.Labels) && !hasRoute(spec.Labels))
    .map(({ id, spec }) => {
      const causes = whoSet(past, id, /^Labels/);
      return past.at(causes[0]!.event!).event('proxy.labels', { service: spec.Name }, causes);
    });

/** Notes that the last deployment of a task's service wanted a port on one address only, if a request came to another. */
export function ignoredAddress(past: Past, task: Task | undefined, { to, port }: Entry<'call'>): Cause[] {
  const entry = past.all('ignored-address', 'stacks').findLast((each) => each.port === port && each.address !== to);
  const deployment = task && past.lastChange('service', task.serviceId, ({ specVersion }) => specVersion);
  return entry && deployment && originOf(entry) === originOf(deployment)
    ? [byInput(past, entry, 'stack.address', { address: entry.address, port })]
    : [];
}
