import type { Container } from '../../emulator/engine/containers/container.ts';
import type { Daemon } from '../../emulator/engine/daemon.ts';
import type { Cluster } from '../cluster.ts';
import type { Journey } from '../journeys/journey.ts';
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
  /** By ID. */
  readonly containers: Readonly<Record<string, Connections>>;
}

export const readNetworks = ({ journal, machines }: Cluster): NetworksDetails => ({
  journeys: journal.recent,
  failures: journal.failures,
  containers: Object.fromEntries(
    [...machines.values()].flatMap(({ engine: { daemon } }) =>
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
