import type { NetworkCreate } from '../../api/index.ts';
import { overheadOf } from '../../net/index.ts';
import type { Micros } from '../../sim/index.ts';
import type { Subnet } from '../../swarm/allocator/subnet.ts';
import type { Network as SwarmNetwork } from '../../swarm/objects.ts';

/** A container's connection to a network. The address is empty while the container is not running. */
export interface Endpoint {
  readonly network: string;
  readonly networkId: string;
  /** As the client sent them: `docker inspect` tells an empty list from none. */
  readonly aliases: readonly string[] | null;
  /** The address that the user requested with `--ip`, or that the swarm has assigned. */
  readonly fixed: string | undefined;
  /** The address that the user requested. The swarm may assign another one at each start. */
  readonly requested: string | undefined;
  /** The MAC address that the user requested. */
  requestedMac?: string | undefined;
  driverOpts: Readonly<Record<string, string>> | null;
  id: string;
  address: string;
  prefix: number;
  gateway: string;
  mac: string;
}

/** An endpoint that belongs to a load balancer of the swarm, not to a container. */
export interface Balancer {
  /** Its key in the network's list of containers: `ingress-sbox`, `lb-mynet`. */
  readonly key: string;
  readonly name: string;
  readonly endpointId: string;
  /** The address with its prefix length. */
  readonly address: string;
}

/** A network that exists on this host: a local one, or one of the swarm that is in use here. */
export interface NodeNetwork {
  readonly id: string;
  readonly name: string;
  /** When it was created on this host. */
  readonly created: Micros;
  readonly driver: string;
  readonly scope: 'local' | 'swarm';
  readonly spec: NetworkCreate;
  readonly subnet: Subnet | undefined;
  readonly gateway: string;
  readonly options: Record<string, string>;
  /** The endpoints by container ID. */
  readonly endpoints: Map<string, { readonly name: string; readonly endpoint: Endpoint }>;
  swarm: SwarmNetwork | undefined;
  balancer: Balancer | undefined;
}

/** The name of a bridge network's interface on the host. */
export const bridgeName = ({ id, options }: NodeNetwork): string =>
  options['com.docker.network.bridge.name'] || `br-${id.slice(0, 12)}`;

export const isEncrypted = ({ spec }: NodeNetwork): boolean => 'encrypted' in (spec.Options ?? {});

export function mtuOf(network: NodeNetwork): number {
  const whole = Number(network.spec.Options?.['com.docker.network.driver.mtu'] ?? 0) || 1500;
  if (network.driver !== 'overlay') return whole;
  const left = whole - overheadOf({ isEncrypted: isEncrypted(network) });
  return isEncrypted(network) ? left - (left % 4) : left;
}

export const predefined: readonly string[] = ['bridge', 'host', 'none'];

/** A new endpoint, whose address is set when the container starts. */
export function planEndpoint(
  network: { name: string; id: string },
  aliases: Endpoint['aliases'] = null,
  fixed?: string,
): Endpoint {
  return {
    network: network.name,
    networkId: network.id,
    aliases,
    fixed,
    requested: fixed,
    driverOpts: null,
    id: '',
    address: '',
    prefix: 0,
    gateway: '',
    mac: '',
  };
}
