import { ApiError, type NetworkCreate } from '../../api/index.ts';
import type { Host } from '../../host/index.ts';
import { RoundRobin, type Device, type Station } from '../../net/index.ts';
import type { Cancel } from '../../sim/index.ts';
import { formatIp, overlaps, parseSubnet, sizeOf, type Subnet } from '../../swarm/allocator/subnet.ts';
import type { Network as SwarmNetwork } from '../../swarm/objects.ts';
import { withBridges } from './bridges.ts';
import { bridgeRules, DockerFirewall } from './firewall.ts';
import { freePool, macOf, randomMac } from './ip.ts';
import { bridgeName, mtuOf, type Endpoint, type NodeNetwork } from './network.ts';
import { Overlay } from './overlay.ts';

/** The first of the kernel marks that identify a node's load balancers (libnetwork fwMarkCtr). */
const FIRST_MARK = 256;

/** The networks of one host, and the addresses in use (models moby libnetwork). */
export class NetworkStore {
  /** Chooses the next backend for each virtual address and published port of this node. */
  readonly turns = new RoundRobin();
  readonly firewall: DockerFirewall;
  readonly #host: Host;
  /** This node's name in the gossip on the networks that it shares with other nodes. */
  readonly #gossipName: string;
  readonly #networks = new Map<string, NodeNetwork>();
  /** Undefined after a network has come or gone. */
  #all: readonly NodeNetwork[] | undefined;
  /** Functions that end the subscription to a network's gossip, by network ID. */
  readonly #watches = new Map<string, Cancel>();
  readonly #marks = new Map<string, number>();
  readonly #overlays = new Map<string, Overlay>();
  /** Functions that remove the firewall rules of a bridge or of an endpoint on one, by its ID. */
  readonly #rules = new Map<string, Cancel>();
  /** This node's load-balancer addresses with prefix length, as the managers assigned them, by network ID. */
  #balancers: Readonly<Record<string, string>> = {};

  constructor(host: Host) {
    this.#host = host;
    this.firewall = new DockerFirewall(host.plug);
    this.#gossipName = host.chance.hex('gossip', host.name, 12);
    host.plug.route = withBridges(host.plug, host.plug.route, () => this.all);
    this.createLocal({ Name: 'none', Driver: 'null' });
    this.createLocal({ Name: 'host', Driver: 'host' });
    this.createLocal({
      Name: 'bridge',
      Driver: 'bridge',
      Options: {
        'com.docker.network.bridge.default_bridge': 'true',
        'com.docker.network.bridge.enable_icc': 'true',
        'com.docker.network.bridge.enable_ip_masquerade': 'true',
        'com.docker.network.bridge.host_binding_ipv4': '0.0.0.0',
        'com.docker.network.bridge.name': 'docker0',
        'com.docker.network.driver.mtu': '1500',
      },
    });
  }

  /** The namespaces of a swarm's network on this node. They're created on first use, and again after a reboot. */
  overlayOf(network: NodeNetwork): Overlay {
    let overlay = this.#overlays.get(network.id);
    if (!overlay || overlay.sandbox.closed)
      this.#overlays.set(network.id, (overlay = new Overlay(this.#host.plug, network, this)));
    return overlay;
  }

  /** The bridge that a network's containers are connected to. */
  bridgeOf(network: NodeNetwork): Device {
    return this.#host.plug.devices.get(bridgeName(network)) ?? this.overlayOf(network).bridge;
  }

  /** The same array until a network comes or goes. */
  get all(): readonly NodeNetwork[] {
    return (this.#all ??= [...this.#networks.values()]);
  }

  byId(id: string): NodeNetwork | undefined {
    return this.#networks.get(id);
  }

  named(name: string): NodeNetwork | undefined {
    return this.all.find((network) => network.name === name);
  }

  /** Finds a network by ID, name or the beginning of an ID. */
  find(text: string): NodeNetwork | undefined {
    return (
      this.byId(text) ?? this.named(text) ?? this.all.find((network) => text !== '' && network.id.startsWith(text))
    );
  }

  /** Creates a local network with its own subnet. Throws ApiError for bad or overlapping subnets. */
  createLocal(spec: NetworkCreate): NodeNetwork {
    const driver = spec.Driver ?? 'bridge';
    const config = spec.IPAM?.Config?.find(({ Subnet = '' }) => !Subnet.includes(':'));
    const addressed = driver === 'bridge' || driver === 'overlay';
    const taken = this.all.flatMap((network) => (network.subnet && network.scope === 'local' ? [network.subnet] : []));
    let subnet: Subnet | undefined;
    if (config?.Subnet) {
      subnet = parseSubnet(config.Subnet);
      if (subnet && taken.some((other) => overlaps(other, subnet as Subnet)))
        throw new ApiError(403, 'invalid pool request: Pool overlaps with other one on this address space');
    } else if (addressed) {
      subnet = freePool(taken);
      if (!subnet) throw new ApiError(500, 'all predefined address pools have been fully subnetted');
    }
    const gateway = config?.Gateway ?? (subnet ? formatIp(subnet.base + 1) : '');
    const id = this.#host.chance.hex('network', spec.Name);
    const network = this.#add({
      id,
      name: spec.Name,
      created: this.#host.clock.now,
      driver,
      scope: 'local',
      spec,
      subnet,
      gateway,
      options: spec.Options ?? {},
      endpoints: new Map(),
      swarm: undefined,
      balancer: undefined,
    });
    if (driver === 'bridge' && subnet) {
      const address = `${gateway}/${subnet.prefix}`;
      this.#host.plug.addDevice({
        name: bridgeName(network),
        kind: 'bridge',
        address,
        mac: randomMac(id),
        mtu: mtuOf(network),
      });
      this.#rules.set(
        id,
        this.firewall.add((isolates) => bridgeRules(network, isolates)),
      );
    }
    return network;
  }

  /** The bridge through which containers of tasks reach other networks. It is created when the host joins a swarm. */
  ensureGatewayBridge(): NodeNetwork {
    return (
      this.named('docker_gwbridge') ??
      this.createLocal({
        Name: 'docker_gwbridge',
        Driver: 'bridge',
        Options: {
          'com.docker.network.bridge.enable_icc': 'false',
          'com.docker.network.bridge.enable_ip_masquerade': 'true',
          'com.docker.network.bridge.name': 'docker_gwbridge',
        },
      })
    );
  }

  /** Adds a network of the swarm to this host, or updates it. */
  adopt(network: SwarmNetwork): NodeNetwork {
    const known = this.#networks.get(network.id) ?? this.#fromSwarm(network);
    known.swarm = network;
    this.#balance(known);
    return known;
  }

  /** Sets this node's load-balancer addresses, for the networks that exist on this host now or later. */
  balance(addresses: Readonly<Record<string, string>>): void {
    this.#balancers = addresses;
    for (const network of this.all) this.#balance(network);
  }

  hasBalancerAddress(networkId: string): boolean {
    return this.#balancers[networkId] !== undefined;
  }

  #balance(network: NodeNetwork): void {
    const address = this.#balancers[network.id];
    if (!address || network.balancer?.address === address) return;
    network.balancer = {
      key: network.spec.Ingress ? 'ingress-sbox' : `lb-${network.name}`,
      name: `${network.name}-endpoint`,
      endpointId: this.#host.chance.hex('endpoint', network.id),
      address,
    };
    this.#overlays.get(network.id)?.readdress();
  }

  #fromSwarm(network: SwarmNetwork): NodeNetwork {
    const { name: machine, address, plug } = this.#host;
    const segment = plug.segment(network.id);
    segment.enlist({ name: this.#gossipName, machine, address });
    this.#watches.set(
      network.id,
      segment.changed.subscribe((station) => this.#mark(network.id, station ? [station] : segment.seen(machine))),
    );
    this.#mark(network.id, segment.seen(machine));
    return this.#add({
      id: network.id,
      name: network.spec.Name,
      created: this.#host.clock.now,
      driver: network.spec.Driver ?? 'overlay',
      scope: 'swarm',
      spec: network.spec,
      subnet: network.ipam && parseSubnet(network.ipam.subnet),
      gateway: network.ipam?.gateway ?? '',
      options: {},
      endpoints: new Map(),
      swarm: network,
      balancer: undefined,
    });
  }

  #add(network: NodeNetwork): NodeNetwork {
    this.#networks.set(network.id, network);
    this.#all = undefined;
    return network;
  }

  delete(network: NodeNetwork): void {
    this.#networks.delete(network.id);
    this.#all = undefined;
    this.#watches.get(network.id)?.();
    this.#watches.delete(network.id);
    if (network.scope === 'swarm') this.#host.plug.segment(network.id).resign(this.#host.name);
    this.#host.plug.removeDevice(bridgeName(network));
    this.#overlays.get(network.id)?.close();
    this.#overlays.delete(network.id);
    this.#removeRules(network.id);
  }

  #removeRules(id: string): void {
    this.#rules.get(id)?.();
    this.#rules.delete(id);
  }

  /**
   * The kernel mark of this node's load balancer for a service on a network. Marks are numbered in the order of their
   * creation.
   */
  markOf(networkId: string, serviceId: string): number | undefined {
    return this.#marks.get(`${networkId} ${serviceId}`);
  }

  #mark(networkId: string, stations: readonly Station[]): void {
    for (const { service } of stations) {
      const key = `${networkId} ${service?.id ?? ''}`;
      if (service?.vip && !this.#marks.has(key)) this.#marks.set(key, FIRST_MARK + this.#marks.size);
    }
  }

  /** Renames a container on its networks. */
  rename(containerId: string, name: string): void {
    for (const { endpoints, name: network } of this.all) {
      const here = endpoints.get(containerId);
      if (here && network !== 'docker_gwbridge') endpoints.set(containerId, { ...here, name });
    }
  }

  /** Gives an endpoint the lowest free address, as the bitmap of libnetwork's IPAM does. */
  allocate(network: NodeNetwork, containerId: string, name: string, endpoint: Endpoint): void {
    endpoint.id = this.#host.chance.hex('endpoint', containerId);
    network.endpoints.set(containerId, { name, endpoint });
    if (!network.subnet) return;
    if (endpoint.fixed && network.scope === 'local' && this.#taken(network, containerId).has(endpoint.fixed)) {
      network.endpoints.delete(containerId);
      throw new ApiError(403, 'failed to set up container networking: Address already in use');
    }
    endpoint.address = endpoint.fixed ?? this.#free(network, containerId);
    endpoint.prefix = network.subnet.prefix;
    endpoint.gateway = network.scope === 'local' && network.name !== 'docker_gwbridge' ? network.gateway : '';
    endpoint.mac =
      endpoint.requestedMac ?? (network.driver === 'overlay' ? macOf(endpoint.address) : randomMac(endpoint.id));
    if (network.driver === 'bridge' && !network.spec.Internal)
      this.#rules.set(
        endpoint.id,
        this.firewall.add([`raw -A PREROUTING -d ${endpoint.address}/32 ! -i ${bridgeName(network)} -j DROP`]),
      );
  }

  /** The addresses of a network that are in use or reserved, without those of one container. */
  #taken({ gateway, spec, endpoints }: NodeNetwork, containerId: string): ReadonlySet<string> {
    const reserved = (spec.IPAM?.Config ?? []).flatMap((config) => Object.values(config.AuxiliaryAddresses ?? {}));
    const used = [...endpoints].flatMap(([id, { endpoint }]) => (id === containerId ? [] : [endpoint.address]));
    return new Set([gateway, ...reserved, ...used]);
  }

  #free(network: NodeNetwork, containerId: string): string {
    const subnet = network.subnet as Subnet;
    const range = parseSubnet(network.spec.IPAM?.Config?.[0]?.IPRange ?? '') ?? subnet;
    const taken = this.#taken(network, containerId);
    const [first, last] = [subnet.base + 1, subnet.base + sizeOf(subnet) - 2];
    for (let ip = Math.max(first, range.base); ip <= Math.min(last, range.base + sizeOf(range) - 1); ip++)
      if (!taken.has(formatIp(ip))) return formatIp(ip);
    throw new ApiError(
      500,
      `no available IPv4 addresses on this network's address pools: ${network.name} (${network.id})`,
    );
  }

  release(containerId: string, endpoint: Endpoint): void {
    const network = this.#networks.get(endpoint.networkId);
    network?.endpoints.delete(containerId);
    this.#removeRules(endpoint.id);
    Object.assign(endpoint, { id: '', address: '', prefix: 0, gateway: '', mac: '' });
    this.abandon(endpoint.networkId);
  }

  /**
   * Removes an overlay network from the host if no container uses it. The ingress network stays as long as the node is
   * in the swarm.
   */
  abandon(id: string): void {
    const network = this.#networks.get(id);
    if (network?.scope === 'swarm' && network.endpoints.size === 0 && !network.spec.Ingress) this.delete(network);
  }
}
