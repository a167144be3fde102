import type { Container } from '../../emulator/engine/containers/container.ts';
import type { Daemon } from '../../emulator/engine/daemon.ts';
import { isFirewalled } from '../../emulator/net/index.ts';
import type { Cluster } from '../cluster.ts';
import type { Journey } from '../journeys/journey.ts';
import { overlayPorts } from '../rules/overlay-ports.ts';
import { readIdleConnections, type IdleConnection } from './idle-connections.ts';
import { leadersOf } from './leaders.ts';
import { mappingsOf, type PortMapping } from './ports.ts';

/** How a running container is connected. */
export interface Connections {
  /** By the name of the network. Unlike `docker inspect`, this includes `docker_gwbridge`. */
  readonly interfaces: Readonly<Record<string, { readonly name: string; readonly address: string }>>;
  readonly ports: readonly PortMapping[];
}

export interface NetworksDetails {
  /** The latest requests, pings and lookups, oldest first. */
  readonly journeys: readonly Journey[];
  /** The latest that failed, for each kind of sender. */
  readonly failures: readonly Journey[];
  /** For each host, the published ports and the overlays' own that its firewall's INPUT rules would close. */
  readonly denied: Readonly<Record<string, readonly number[]>>;
  readonly idle: readonly IdleConnection[];
  /** By ID. */
  readonly containers: Readonly<Record<string, Connections>>;
}

function deniedPorts(cluster: Cluster): NetworksDetails['denied'] {
  const hosts = [...cluster.machines].filter(([, { host }]) => host.powered);
  const ports = [...leadersOf(cluster).values()]
    .flatMap(({ store }) => store.all('service'))
    .flatMap(({ spec }) => spec.EndpointSpec?.Ports?.flatMap(({ PublishedPort }) => PublishedPort ?? []) ?? []);
  return Object.fromEntries(
    hosts.map(([name, { host }]) => {
      const visitor = hosts.find(([other]) => other !== name)?.[1].host;
      const isDenied = (port: number, protocol: 'tcp' | 'udp'): boolean =>
        visitor !== undefined && isFirewalled(visitor.plug, host.plug, port, protocol);
      // `ufw` lets open connections through, so only its rule shows that it's meant to close a port.
      const rules = host.plug.netfilter.tables.filter?.get('INPUT')?.rules ?? [];
      const hasRule = (port: number): boolean =>
        rules.some(({ text, target }) => /^(DROP|REJECT)$/.test(target) && text.includes(`tcp --dport ${port} `));
      const own = Object.values(overlayPorts).filter((port) => isDenied(port, 'udp'));
      return [name, [...ports.filter((port) => hasRule(port) || isDenied(port, 'tcp')), ...own]];
    }),
  );
}

export const readNetworks = (cluster: Cluster): NetworksDetails => ({
  journeys: cluster.journal.recent,
  failures: cluster.journal.failures,
  denied: deniedPorts(cluster),
  idle: readIdleConnections(cluster),
  containers: Object.fromEntries(
    [...cluster.machines.values()].flatMap(({ engine: { daemon } }) =>
      daemon.containers.all.filter(({ running }) => running).map((each) => [each.id, connectionsOf(each, daemon)]),
    ),
  ),
});

function connectionsOf(container: Container, daemon: Daemon): Connections {
  const interfaces = [...container.stations].flatMap(([id, { plug, address }]) => {
    const network = daemon.networks.byId(id);
    const device = [...plug.devices.values()].find(({ ip }) => ip === address);
    return network && device ? [[network.name, { name: device.name, address }] as const] : [];
  });
  return { interfaces: Object.fromEntries(interfaces), ports: mappingsOf(daemon, container) };
}
