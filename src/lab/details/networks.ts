import type { Container } from '../../emulator/engine/containers/container.ts';
import type { Daemon } from '../../emulator/engine/daemon.ts';
import { hasRuleAgainst, isFirewalled, type Netns } from '../../emulator/net/index.ts';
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
  /** For each host, the published ports that a rule in `DOCKER-USER` closes. */
  readonly blocked: Readonly<Record<string, readonly number[]>>;
  readonly idle: readonly IdleConnection[];
  /** By ID. */
  readonly containers: Readonly<Record<string, Connections>>;
}

function firewallsOf(cluster: Cluster): Pick<NetworksDetails, 'denied' | 'blocked'> {
  const plugs = [...cluster.machines].flatMap(([name, { host }]) => (host.powered ? { name, plug: host.plug } : []));
  const ports = [...leadersOf(cluster).values()]
    .flatMap(({ store }) => store.all('service'))
    .flatMap(({ spec }) => spec.EndpointSpec?.Ports ?? []);
  const byHost = (portsOf: (visitor: Netns, plug: Netns) => number[]): Record<string, number[]> =>
    Object.fromEntries(
      plugs.map(({ name, plug }) => {
        const visitor = plugs.find((other) => other.name !== name)?.plug;
        return [name, visitor ? portsOf(visitor, plug) : []];
      }),
    );
  return {
    denied: byHost((visitor, plug) => [
      ...ports.flatMap(({ PublishedPort: port }) => (port && hasRuleAgainst('INPUT', visitor, plug, port) ? port : [])),
      ...Object.values(overlayPorts).filter((port) => isFirewalled(visitor, plug, port, 'udp')),
    ]),
    blocked: byHost((visitor, plug) =>
      ports.flatMap(({ PublishedPort: port, PublishMode, TargetPort }) =>
        port && hasRuleAgainst('DOCKER-USER', visitor, plug, port, PublishMode === 'host' ? TargetPort : port)
          ? port
          : [],
      ),
    ),
  };
}

export const readNetworks = (cluster: Cluster): NetworksDetails => ({
  journeys: cluster.journal.recent,
  failures: cluster.journal.failures,
  ...firewallsOf(cluster),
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
