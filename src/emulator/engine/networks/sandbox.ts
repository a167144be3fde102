import type { Space } from '../../host/index.ts';
import { NO_NEIGHBOUR, type Netns, type Route, type Station, type Step } from '../../net/index.ts';
import { contains, parseIp, type Subnet } from '../../swarm/allocator/subnet.ts';
import type { Container } from '../containers/container.ts';
import type { Daemon } from '../daemon.ts';
import { balancedOn, namesOn, resolverOf } from './names.ts';
import type { Endpoint, NodeNetwork } from './network.ts';
import { isShared } from './shared.ts';

/** How many bytes VXLAN and its encryption need in each packet (moby libnetwork/drivers/overlay maxMTU). */
const VXLAN = 50;
const ENCRYPTION = 26;

function mtuOf({ driver, spec }: NodeNetwork): number {
  const options = spec.Options ?? {};
  const whole = Number(options['com.docker.network.driver.mtu'] ?? 0) || 1500;
  if (driver !== 'overlay') return whole;
  if (!('encrypted' in options)) return whole - VXLAN;
  const left = whole - VXLAN - ENCRYPTION;
  return left - (left % 4);
}

/** The largest packet between machines, where the network was created for smaller ones. */
const wrapped = (network: NodeNetwork): { packet?: number } =>
  network.spec.Options?.['com.docker.network.driver.mtu'] === undefined ? {} : { packet: mtuOf(network) + VXLAN };

/** An interface of a container, with its network. */
interface Port {
  readonly network: NodeNetwork;
  /** The endpoint's ID. */
  readonly id: string;
  readonly address: string;
  readonly mac: string;
  readonly subnet: Subnet;
}

/**
 * Gives a running container its interfaces, routing table, name server and stations. The interfaces are in the
 * networks' order, with the gateway bridge after the first overlay. This function is called again after each change of
 * the container's networks.
 */
export function plugIn(daemon: Daemon, container: Container, space: Space): void {
  if (isShared(container)) return;
  if (container.endpoints.has('host')) {
    for (const [name, entry] of daemon.host.root.interfaces) space.interfaces.set(name, entry);
    return;
  }
  const { networks } = daemon;
  const places = placesOf(daemon, container);
  const way = places.find(({ network }) => network.driver === 'bridge' && !network.spec.Internal);
  const before = new Map([...space.interfaces].map(([name, known]) => [known.address, { name, index: known.index }]));
  space.interfaces.clear();
  const ports = places.map((place) => ({ ...place, known: before.get(`${place.address}/${place.subnet.prefix}`) }));
  const taken = ports.flatMap(({ known }) => known?.name ?? []);
  for (const { network, address, mac, subnet, known } of ports)
    space.interfaces.set(known?.name ?? freeName(taken), {
      address: `${address}/${subnet.prefix}`,
      mac,
      mtu: mtuOf(network),
      index: known?.index ?? networks.nextPair(),
      ...(network === way?.network ? { gateway: network.gateway } : {}),
    });
  space.plug.route = routeOf(daemon, space.plug, places, way);
  space.resolver = resolverOf(daemon, container);
  occupy(container, space.plug, places);
}

/** The lowest free interface name (models libnetwork/osl generateIfaceName). */
function freeName(taken: string[]): string {
  let n = 0;
  while (taken.includes(`eth${n}`)) n++;
  taken.push(`eth${n}`);
  return `eth${n}`;
}

function placesOf(daemon: Daemon, container: Container): Port[] {
  const { networks } = daemon;
  const place = (network: NodeNetwork | undefined, endpoint: Endpoint | undefined): Port[] =>
    network?.subnet && endpoint?.address
      ? [{ network, id: endpoint.id, address: endpoint.address, mac: endpoint.mac, subnet: network.subnet }]
      : [];
  const own = [...container.endpoints.values()].flatMap((endpoint) =>
    place(networks.byId(endpoint.networkId), endpoint),
  );
  const bridge = networks.named('docker_gwbridge');
  const gateway = place(bridge, bridge?.endpoints.get(container.id)?.endpoint);
  const first = own.findIndex(({ network }) => network.driver === 'overlay');
  return first < 0 ? own : [...own.slice(0, first + 1), ...gateway, ...own.slice(first + 1)];
}

/**
 * Joins each network's segment with the container's names there, and leaves the old ones. Networks are sorted by name,
 * because libnetwork's name server searches them in that order.
 */
function occupy(container: Container, plug: Netns, places: readonly Port[]): void {
  const before = new Map(container.stations);
  container.stations.clear();
  const byName = [...places].sort((a, b) => (a.network.name < b.network.name ? -1 : 1));
  for (const { network, id, address } of byName) {
    const station: Station = {
      id,
      plug,
      address,
      names: namesOn(network, container),
      service: balancedOn(network, container),
    };
    plug.segment(network.id).join(station);
    container.stations.set(network.id, station);
    if (before.get(network.id)?.address === address) before.delete(network.id);
  }
  for (const [id, station] of before) plug.segment(id).leave(station);
}

function routeOf(daemon: Daemon, plug: Netns, places: readonly Port[], way: Port | undefined): Route {
  return (address, port) => {
    const ip = parseIp(address);
    if (ip === undefined) return { fault: 'no such host', after: 0 };
    if (places.some((place) => place.address === address)) return { to: plug, address, port, source: address };
    const place = places.find(({ subnet }) => contains(subnet, ip));
    if (place) return neighbour(daemon, plug, place, address, port);
    return way ? outside(daemon, way, address, port) : { fault: 'network is unreachable', after: 0 };
  };
}

/**
 * The next hop to an address on the same network: another station, a service's virtual address, or the host's end of a
 * bridge.
 */
function neighbour(
  daemon: Daemon,
  plug: Netns,
  { network, address: source }: Port,
  address: string,
  port: number,
): Step {
  const segment = plug.segment(network.id);
  if (network.driver === 'bridge' && address === network.gateway)
    return { to: daemon.host.plug, address, port, source };
  const behind = segment.behind(plug.machine, address);
  if (behind.length > 0) {
    // The load balancer itself answers pings.
    if (port === 0) return { to: plug, address, port, source };
    const chosen = daemon.networks.turns.next(`${network.id} ${address}`, behind);
    return chosen && { to: chosen.plug, address: chosen.address, port, source, via: address, ...wrapped(network) };
  }
  const station = segment.at(plug.machine, address);
  if (!station) return NO_NEIGHBOUR;
  if (network.options['com.docker.network.bridge.enable_icc'] === 'false') return undefined;
  return { to: station.plug, address, port, source, ...wrapped(network) };
}

/**
 * The next hop to the outside: through the bridge, with the host as source (MASQUERADE). Other bridges cannot be
 * reached.
 */
function outside({ host, networks }: Daemon, { address: source }: Port, address: string, port: number): Step {
  if (
    networks.all.some(({ subnet, driver }) => driver === 'bridge' && subnet && contains(subnet, parseIp(address) ?? 0))
  )
    return isGateway(networks.all, address) ? { to: host.plug, address, port, source } : undefined;
  const step = host.plug.route(address, port);
  if (!step || 'fault' in step) return step;
  return { ...step, source: step.to === host.plug ? source : step.source, routed: step.to !== host.plug };
}

const isGateway = (networks: readonly NodeNetwork[], address: string): boolean =>
  networks.some(({ driver, gateway }) => driver === 'bridge' && gateway === address);

/** Makes a task's container a backend of its service, or removes it from the backends. */
export function serve(daemon: Daemon, container: Container, on: boolean): void {
  const { space } = container;
  container.serving = on ? space?.plug : undefined;
  if (space) plugIn(daemon, container, space);
}
