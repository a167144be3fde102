import { NO_NEIGHBOUR, type Netns, type Route } from '../../net/index.ts';
import { contains, parseIp } from '../../swarm/allocator/subnet.ts';
import type { NodeNetwork } from './network.ts';

/** The host's routing table including its bridges: containers see the bridge's address as the source. */
export function withBridges(plug: Netns, physical: Route, networks: () => readonly NodeNetwork[]): Route {
  return (address, port) => {
    // A host's own address always leads to the host itself, even if a bridge's subnet contains it.
    if (address === plug.address) return physical(address, port);
    const ip = parseIp(address);
    const bridge = networks().find(({ driver, subnet }) => driver === 'bridge' && subnet && contains(subnet, ip ?? -1));
    if (!bridge) return physical(address, port);
    const { gateway } = bridge;
    if (address === gateway) return { to: plug, address, port, source: gateway };
    const station = plug.segment(bridge.id).at(plug.machine, address);
    return station
      ? {
          to: station.plug,
          address,
          port,
          source: gateway,
          isInstant: port !== 0 && station.plug.balancer !== undefined,
        }
      : NO_NEIGHBOUR;
  };
}
