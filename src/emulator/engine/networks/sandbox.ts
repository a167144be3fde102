import type { Space } from '../../host/index.ts';
import { NO_NEIGHBOUR, type Netns, type Route, type Station, type RouteStep } from '../../net/index.ts';
import { contains, parseIp, type Subnet } from '../../swarm/allocator/subnet.ts';
import { sandboxId, type Container } from '../containers/container.ts';
import type { Daemon } from '../daemon.ts';
import { balancedOn, namesOn, resolverOf } from './names.ts';
import type { Endpoint, NodeNetwork } from './network.ts';
import { isShared } from './shared.ts';
import { addVeth } from './veth.ts';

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
  if (isShared(container) || container.endpoints.has('host')) return;
  const { plug } = space;
  const { networks } = daemon;
  const places = placesOf(daemon, container);
  const way = places.find(({ network }) => network.driver === 'bridge' && !network.spec.Internal);
  plug.key ??= sandboxId(container).slice(0, 12);
  for (const { name, kind, ip } of plug.devices.values())
    if (kind === 'veth' && !places.some(({ address }) => address === ip)) plug.removeDevice(name);
  for (const { network, id, address, mac, subnet } of places) {
    const device =
      [...plug.devices.values()].find(({ ip }) => ip === address) ??
      addVeth(plug, networks.bridgeOf(network), id, { address: `${address}/${subnet.prefix}`, mac });
    device.gateway = network === way?.network ? network.gateway : undefined;
  }
  plug.route = routeOf(daemon, plug, places, way);
  space.resolver = resolverOf(daemon, container);
  occupy(container, plug, places);
  daemon.ports.follow(container);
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
    // The routing mesh keeps the published port all the way to the task.
    for (const [published, target] of station.service?.published ?? [])
      plug.netfilter.add(
        `nat -A PREROUTING -d ${address}/32 -p tcp -m tcp --dport ${published} -j REDIRECT --to-ports ${target}`,
      );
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
    if (!way) return { fault: 'network is unreachable', after: 0 };
    const isTransit = !plug.root.owns(address);
    return { to: plug.root, address, port, source: way.address, isTransit, isInstant: isTransit };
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
): RouteStep {
  if (network.driver !== 'bridge') return daemon.networks.overlayOf(network).neighbour(address, port, source);
  const to = address === network.gateway ? plug.root : plug.segment(network.id).at(plug.machine, address)?.plug;
  return to ? { to, address, port, source } : NO_NEIGHBOUR;
}

/** Makes a task's container a backend of its service, or removes it from the backends. */
export function serve(daemon: Daemon, container: Container, on: boolean): void {
  const { space } = container;
  container.serving = on ? space?.plug : undefined;
  if (space) plugIn(daemon, container, space);
}
