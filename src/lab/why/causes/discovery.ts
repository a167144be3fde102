import { engineFor } from '../../../emulator/api/releases.ts';
import type { Netns } from '../../../emulator/net/index.ts';
import { second } from '../../../emulator/sim/index.ts';
import { networksOf } from '../../../emulator/swarm/allocator/allocator.ts';
import { overlaps, parseSubnet } from '../../../emulator/swarm/allocator/subnet.ts';
import type { Service, Task } from '../../../emulator/swarm/objects.ts';
import { modeOf } from '../../../emulator/swarm/service.ts';
import { anyOf, latestFirst, type Cause } from '../cause.ts';
import { whyAbsent, whyEngineDown } from './hosts.ts';
import { barriersBetween, gossipPort } from './partitions.ts';
import type { Past } from '../past.ts';
import { whyNowhere } from './placement.ts';
import { currentTasks, isRunning, whyShort } from './services.ts';
import { specChange, whoSet } from './settings.ts';
import { isOver, whyCreated, whyEnded, whyTask } from './tasks.ts';
import { whyUnhealthy } from './containers.ts';

/* Why a name, an address or a published port doesn't lead to a service. */

/** By then, every connected node has heard of a new task. */
const gossipTime = 5 * second;

export const namesOf = (service: Service): string[] =>
  [service.spec.Name, ...networksOf(service).flatMap(({ Aliases = [] }) => Aliases)].map((name) => name.toLowerCase());

const networkNames = (past: Past, service: Service): string[] =>
  networksOf(service).map(({ Target }) => past.known('network', Target)?.spec.Name ?? Target);

/** Whether a host's routing mesh may have left out a service's running tasks: see engine/networks/port-generations.ts. */
function mayLeaveOut(past: Past, service: Service, host: string): boolean {
  const node = past.get('node', past.last('membership', host)?.nodeId ?? '');
  const tasks = past.allKnown('task').filter(({ serviceId, endpoint }) => serviceId === service.id && endpoint);
  const lists = new Set(tasks.map(({ endpoint }) => JSON.stringify(endpoint?.ports)));
  return engineFor(node?.description?.Engine.EngineVersion) === 28 && lists.size > 1;
}

/**
 * Why a host knows of no working task of a service.
 * @param port the published port that was asked, if any
 */
export function whyNoBackends(past: Past, service: Service, host: string, port?: number): Cause {
  const facts = { service: service.spec.Name, host };
  const running = currentTasks(past, service).filter(isRunning);
  const others = running.map(({ nodeId }) => past.hostOf(nodeId));
  const barriers = others.flatMap((other) => anyOf(barriersBetween(past, host, other, gossipPort)));
  if (barriers.length > 0)
    return past.event('balancer.no-gossip', { ...facts, others: [...new Set(others)] }, barriers);
  const [cause] = [
    ...whyShort(past, service),
    ...running.flatMap((task) => whyUnhealthy(past, task)),
    ...running.flatMap((task) => whyJustEnded(past, task)),
  ];
  const newcomer = running.find(({ id }) => past.earlier(gossipTime).get('task', id)?.status.state !== 'running');
  const mayLag = newcomer && service.spec.UpdateConfig?.Order !== 'start-first';
  if (!cause && !mayLag && port !== undefined && running.length > 0 && mayLeaveOut(past, service, host))
    return past.event('balancer.left-out', { ...facts, port }, whoSet(past, service.id, /^Ports/));
  if (!cause && newcomer)
    return past.event('balancer.lag', { ...facts, task: past.nameOf(newcomer) }, [whyCreated(past, newcomer)]);
  return past.event('balancer.no-tasks', facts, past.orUnknown(cause ? [cause] : []));
}

/** The end of a task whose container has already exited, which the managers only heard of afterwards. */
export function whyJustEnded(past: Past, { id }: Task): Cause[] {
  const later = past.at(past.recording.now);
  const task = later.known('task', id)!;
  const hasDied = past.last('died', past.last('container', id)?.about ?? '');
  return isOver(task) && (hasDied || isOver(past.known('task', id)!)) ? [whyEnded(later, task)] : [];
}

export function whyUnresolved(past: Past, from: Netns, name: string): Cause {
  const facts = { name, client: past.containerName(from.name), host: from.machine };
  const asked = name.toLowerCase().replace(/^tasks\./, '');
  const client = past.taskIn(from.name);
  const isShared = (service: Service): boolean =>
    networksOf(service).some(({ Target }) => {
      const network = past.known('network', Target);
      return client
        ? client.networks.some((each) => each.network.id === network?.id)
        : [...from.devices.values()].some(({ reaches }) => network?.ipam && reaches(network.ipam.gateway));
    });
  const named = past.allKnown('service').filter((service) => namesOf(service).includes(asked));
  const service = named.findLast(isShared) ?? named.at(-1);
  if (!service) return past.event('dns.unknown', facts);
  if (from === from.root) return past.event('dns.outside', facts);
  if (isShared(service)) return whyNoBackends(past, service, from.machine);
  const settings = [
    ...whoSet(past, service.id, /^Networks/),
    ...(client ? whoSet(past.atCreationOf(client), client.serviceId, /^Networks/) : []),
  ];
  return past.event('dns.other-network', { ...facts, service: service.spec.Name }, latestFirst(settings));
}

/** Notes that another service on one of a task's networks has one of its service's names. */
export function namesakes(past: Past, { serviceId }: Task): Cause[] {
  const own = past.known('service', serviceId)!;
  return past.list('service').flatMap((other) => {
    const name = other.id !== serviceId && namesOf(other).find((each) => namesOf(own).includes(each));
    const network = name && networkNames(past, other).find((each) => networkNames(past, own).includes(each));
    if (!name || !network) return [];
    const settings = latestFirst([own, other].flatMap(({ id }) => whoSet(past, id, /^Networks/))).slice(0, 1);
    return past
      .at(settings[0]!.event!)
      .event('dns.ambiguous', { name, network, services: [own.spec.Name, other.spec.Name].sort() }, settings);
  });
}

/** Why nothing answers at an address. */
export function whyNoRoute(past: Past, from: Netns, address: string): Cause {
  const isIt = (each: string): boolean => each.startsWith(`${address}/`);
  const facts = { address, client: past.containerName(from.name), host: from.machine };
  // A container that has ended no longer has its interfaces.
  const isAttached = past
    .taskIn(from.name)
    ?.networks.some(
      ({ network: { ipam } }) => ipam && overlaps(parseSubnet(ipam.subnet)!, parseSubnet(`${address}/32`)!),
    );
  if (!isAttached && ![...from.devices.values()].some(({ ip, reaches }) => ip && reaches(address)))
    return past.event('net.no-route', facts);
  const service = past
    .allKnown('service')
    .findLast(({ endpoint }) => endpoint?.virtualIps.some(({ addr }) => isIt(addr)));
  if (service && past.list('service').some(({ id, spec }) => id !== service.id && spec.Name === service.spec.Name))
    return past.event('net.stale', { ...facts, name: service.spec.Name }, whyShort(past, service));
  if (service) return whyNoBackends(past, service, from.machine);
  const task = past.allKnown('task').findLast(({ networks }) => networks.some(({ addresses }) => addresses.some(isIt)));
  if (!task) return past.event('net.no-route', facts);
  if (isOver(task)) return past.event('net.stale', { ...facts, name: past.nameOf(task) }, [whyEnded(past, task)]);
  return whyNoBackends(past, past.known('service', task.serviceId)!, from.machine);
}

export const portOf = ({ endpoint, spec }: Service, port: number) =>
  [...(spec.EndpointSpec?.Ports ?? []), ...(endpoint?.ports ?? [])].find(({ PublishedPort }) => PublishedPort === port);

/** Why a host doesn't accept connections on a port. */
export function whyPortClosed(past: Past, host: string, port: number): Cause {
  const facts = { host, port };
  const service = past.list('service').find((each) => portOf(each, port));
  if (!service) {
    const former = past
      .allKnown('service')
      .findLast(({ id }) => past.versions('service', id).some(({ change: { after } }) => after && portOf(after, port)));
    const last = former && past.versions('service', former.id).at(-1)!;
    const causes = !last
      ? whyEngineDown(past, host)
      : last.change.after
        ? whoSet(past, last.about, /^Ports/)
        : [specChange(past, last, /^Ports/)];
    return past.event('port.unpublished', facts, causes);
  }
  const membership = past.last('membership', host);
  const absence = membership ? anyOf(whyAbsent(past, host)) : [past.event('host.outside', { host })];
  if (absence.length > 0) return past.event('port.no-mesh', facts, absence);
  if (portOf(service, port)!.PublishMode !== 'host') return whyNoBackends(past, service, host, port);
  const task = currentTasks(past, service).find(({ nodeId }) => nodeId === membership?.nodeId);
  const node = past.get('node', membership?.nodeId ?? '');
  const excluded =
    node && modeOf(service.spec) === 'global' ? whyNowhere(past, service, [node]) : whyShort(past, service);
  return past.event('port.host-mode', { ...facts, service: service.spec.Name }, [
    ...(task ? [whyTask(past, task)] : excluded),
    ...whoSet(past, service.id, /^Ports/),
  ]);
}
