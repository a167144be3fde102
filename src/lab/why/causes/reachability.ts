import { minute } from '../../../emulator/sim/index.ts';
import { groupBy } from '../../../emulator/swarm/group.ts';
import type { Service, Task } from '../../../emulator/swarm/objects.ts';
import type { Cause } from '../cause.ts';
import { namesOf, portOf } from './discovery.ts';
import { hasFailed, stepsOf, type Entry } from '../entries.ts';
import type { Past } from '../past.ts';
import { whoSet } from './settings.ts';

/* What can be wrong with a service although all of its tasks are running. */

const recent = 3 * minute;

/** A missing page is the request's mistake, and a request that's still under way may yet succeed. */
function isBroken(call: Entry<'call'>): boolean {
  const status = stepsOf(call, 'response').at(-1)?.status ?? 0;
  if (call.result) return hasFailed(call) && (status < 400 || status >= 500 || stepsOf(call, 'unrouted').length > 0);
  return stepsOf(call, 'drop').length > 0 && status === 0;
}

/** A recent request to or from a service that failed, unless each of its tasks has had a turn since. */
export function lastFailedCall(past: Past, service: Service, tasks: readonly Task[]): Entry<'call'> | undefined {
  const isOwn = (namespace = ''): boolean => tasks.some(({ id }) => id === past.last('container', namespace)?.taskId);
  const changed = past.lastChange('service', service.id, ({ spec }) => JSON.stringify(spec))!;
  const concerns = (call: Entry<'call'>): boolean => {
    const server = stepsOf(call, 'flow').at(-1)?.flow.legs.at(-1)?.to.name;
    if (isOwn(call.from.name) || isOwn(server)) return true;
    const isToHost = server !== undefined && !past.last('container', server);
    return namesOf(service).includes(call.to.toLowerCase()) || (isToHost && portOf(service, call.port) !== undefined);
  };
  const calls = past
    .all('call', 'network')
    .filter((call) => call.order > changed.order && past.moment.at - call.at < recent && concerns(call));
  const routes = groupBy(calls, ({ from, to, port }) => `${from.name} ${to} ${port}`);
  const latest = new Set([...routes.values()].flatMap((route) => route.slice(-tasks.length)));
  return calls.findLast((call) => latest.has(call) && isBroken(call));
}

/** Notes that a task listens on none of the ports to which its service forwards. */
export function wrongTarget(past: Past, service: Service, task: Task): Cause[] {
  const container = past.last('container', task.id);
  const listening = container?.plug.listening ?? [];
  const ports = (service.endpoint?.ports ?? []).filter(({ Protocol }) => Protocol !== 'udp');
  const [first] = ports;
  if (!first || listening.length === 0 || ports.some(({ TargetPort = 0 }) => listening.includes(TargetPort))) return [];
  const facts = {
    service: service.spec.Name,
    host: past.hostOf(task.nodeId),
    id: container!.about.slice(0, 12),
    published: first.PublishedPort ?? 0,
    port: first.TargetPort ?? 0,
    listening: listening.map(String),
  };
  return [past.event('port.mistargeted', facts, whoSet(past, service.id, /^(Ports|Image)/), { taskId: task.id })];
}
