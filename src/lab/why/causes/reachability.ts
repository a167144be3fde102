import { minute } from '../../../emulator/sim/index.ts';
import { groupBy } from '../../../emulator/swarm/group.ts';
import type { Service, Task } from '../../../emulator/swarm/objects.ts';
import { inRole, lastInputOf, type Cause } from '../cause.ts';
import { namesOf, portOf } from './discovery.ts';
import { hasFailed, stepsOf, type Entry } from '../entries.ts';
import { errorLinesIn } from '../error-lines.ts';
import { whyOff } from './hosts.ts';
import { whyDropped } from './packets.ts';
import type { Past } from '../past.ts';
import { whyCall } from './requests.ts';
import { servicesMeantBy } from './routes.ts';
import { isRunning } from './services.ts';
import { whoSet } from './settings.ts';
import { isOver } from './tasks.ts';

/* What can be wrong with a service although all of its tasks are running. */

const recent = 3 * minute;

/** A status from 400 to 499 is the request's mistake, unless a proxy had no router or the server logged an error of its own. */
function isBroken(call: Entry<'call'>): boolean {
  const status = stepsOf(call, 'response').at(-1)?.status ?? 0;
  // A request that's still under way may yet succeed.
  if (!call.result) return stepsOf(call, 'drop').length > 0 && status === 0;
  if (status < 400 || status >= 500 || stepsOf(call, 'unrouted').length > 0) return hasFailed(call);
  return status !== 404 && status !== 401 && stepsOf(call, 'output').some(({ text }) => errorLinesIn(text).length > 0);
}

const serverOf = (call: Entry<'call'>): string | undefined => stepsOf(call, 'flow').at(-1)?.flow.legs.at(-1)?.to.name;
const specChangeOf = (past: Past, { id }: Service): number =>
  past.lastChange('service', id, ({ spec }) => JSON.stringify(spec))!.order;

const eventsIn = ({ event, causes }: Cause): NonNullable<Cause['event']>[] => [
  ...(event ? [event] : []),
  ...causes.flatMap(eventsIn),
];
const hasUnknown = (cause: Cause): boolean => eventsIn(cause).some(({ kind }) => kind === 'unknown.cause');

/** Whether a request failed over a host that was off at the time, and is on again. */
const isPoweredAgain = (past: Past, call: Entry<'call'>): boolean =>
  eventsIn(whyCall(past, call)).some(
    ({ kind, host = '' }) =>
      kind === 'host.off' && whyOff(past.at(call), host).length > 0 && whyOff(past, host).length === 0,
  );

/** Whether what made a request fail is gone: a packet would now pass, or the proxy or its routes have been changed. */
function isMended(past: Past, call: Entry<'call'>): boolean {
  const [unrouted] = stepsOf(call, 'unrouted');
  if (unrouted) {
    const hasEnded = (past.last('died', serverOf(call) ?? '')?.order ?? 0) > call.order;
    const proxy = past.taskIn(serverOf(call) ?? '');
    const isChanged = servicesMeantBy(past, unrouted.url).some((each) => specChangeOf(past, each) > call.order);
    return hasEnded || isChanged || (proxy !== undefined && isOver(proxy));
  }
  const [refusal] = stepsOf(call, 'closed-port');
  // While a container starts, a script in it may ask whether the server is up yet.
  if (refusal?.server === call.from)
    return past.last('container', call.from.name)?.plug.listening.includes(refusal.port) ?? false;
  if (isPoweredAgain(past, call)) return true;
  const drop = stepsOf(call, 'drop').at(-1);
  if (!drop)
    return stepsOf(call, 'call')
      .filter(hasFailed)
      .slice(-1)
      .some((inner) => isMended(past, inner));
  return hasUnknown(whyDropped(past, drop.blocker)) && !hasUnknown(whyDropped(past.at(drop), drop.blocker));
}

/**
 * A recent request to or from some tasks of a service that failed, unless its cause is gone or each task has had a turn
 * since. A request that a proxy should have passed on counts too.
 */
export function lastFailedCall(past: Past, service: Service, tasks: readonly Task[]): Entry<'call'> | undefined {
  const isOwn = (namespace = ''): boolean => tasks.some(({ id }) => id === past.last('container', namespace)?.taskId);
  const addresses = [
    ...(service.endpoint?.virtualIps ?? []).map(({ addr }) => addr),
    ...tasks.flatMap(({ networks }) => networks.flatMap((each) => each.addresses)),
  ];
  const names = new Set([...namesOf(service), ...addresses.map((each) => each.split('/')[0])]);
  const concerns = (call: Entry<'call'>): boolean => {
    const server = serverOf(call);
    if (isOwn(call.from.name) || isOwn(server)) return true;
    const answerer = past.taskIn(server ?? '');
    if (answerer?.serviceId === service.id && isRunning(answerer)) return false;
    const isToHost = server !== undefined && !past.last('container', server);
    return (
      names.has(call.to.toLowerCase().replace(/^tasks\./, '')) ||
      (isToHost && portOf(service, call.port) !== undefined) ||
      stepsOf(call, 'unrouted').some(({ url }) => servicesMeantBy(past, url).some(({ id }) => id === service.id)) ||
      (!hasFailed(call) && stepsOf(call, 'call').some((inner) => isOwn(serverOf(inner))))
    );
  };
  const changed = specChangeOf(past, service);
  const calls = past
    .all('call', 'network')
    .filter((call) => call.order > changed && past.moment.at - call.at < recent && concerns(call));
  const routes = groupBy(calls, ({ from, to, port }) => `${from.name} ${to} ${port}`);
  // A proxy's router serves all tasks, so one request that it passes on is proof enough.
  const isTelling = (call: Entry<'call'>, n: number, route: readonly unknown[]): boolean =>
    n >= route.length - (stepsOf(call, 'unrouted').length > 0 ? 1 : tasks.length);
  const latest = new Set([...routes.values()].flatMap((route) => route.filter(isTelling)));
  return calls.findLast((call) => latest.has(call) && isBroken(call) && !isMended(past, call));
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
  const ofPorts = whoSet(past, service.id, /^Ports/);
  // The earlier image may not have listened there either.
  const newImage = whoSet(past, service.id, /^Image/).filter((change) =>
    ofPorts.every((other) => lastInputOf(change) > lastInputOf(other)),
  );
  return [past.event('port.mistargeted', facts, [...ofPorts, ...inRole('suspect', newImage)], { taskId: task.id })];
}
