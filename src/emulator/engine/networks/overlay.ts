import {
  NO_NEIGHBOUR,
  type BackendUsage,
  type Device,
  type Header,
  type LoadBalancer,
  type Netns,
  type RoundRobin,
  type Segment,
  type Station,
  type RouteStep,
  type VirtualService,
} from '../../net/index.ts';
import { mix } from '../../sim/index.ts';
import { formatSubnet } from '../../swarm/allocator/subnet.ts';
import { macOf, randomMac } from './ip.ts';
import { isEncrypted, mtuOf, type NodeNetwork } from './network.ts';
import { addVeth } from './veth.ts';

/** What the load balancers of a node share. */
interface Node {
  readonly turns: RoundRobin;
  markOf: (networkId: string, serviceId: string) => number | undefined;
}

const sysctls = { conn_reuse_mode: '0', conntrack: '1', expire_nodest_conn: '1', expire_quiescent_template: '1' };

const markTarget = (mark: number): string => `-j MARK --set-xmark 0x${mark.toString(16)}/0xffffffff`;

/**
 * An overlay network on one node, as recorded on Engine 28. One namespace has a bridge with the VXLAN tunnel. Another, the
 * sandbox, has the load balancer: firewall rules mark the packets for each service, and IPVS sends them to its tasks.
 */
export class Overlay implements LoadBalancer {
  readonly bridge: Device;
  readonly sandbox: Netns;
  readonly #network: NodeNetwork;
  readonly #node: Node;
  readonly #segment: Segment;
  /** Stands in for an endpoint ID, which the interfaces' MAC addresses are made from. */
  readonly #id: string;
  #services: (VirtualService & { readonly stations: readonly Station[] })[] = [];
  #rules: readonly string[] = [];
  #revision = -1;
  #leftOut: ReadonlySet<string> = new Set();

  constructor(host: Netns, network: NodeNetwork, node: Node) {
    const { id, gateway, subnet, spec } = network;
    const { machine } = host;
    const segment = (this.#segment = host.segment(id));
    this.#network = network;
    this.#node = node;
    this.#id = [...mix(id, machine), ...mix(machine, id)].map((word) => word.toString(16).padStart(8, '0')).join('');
    // Networks of drivers that aren't emulated, such as macvlan, work the same way but have no files.
    const namespace = (key: string): Netns =>
      Object.assign(host.namespace(key), network.driver === 'overlay' && { key });
    const inner = namespace(`1-${id.slice(0, 10)}`);
    const common = { mac: randomMac(this.#id), mtu: mtuOf(network) };
    const master = (this.bridge = inner.addDevice({
      name: 'br0',
      kind: 'bridge',
      address: `${gateway}/${subnet!.prefix}`,
      ...common,
    }));
    const remotes = (): Device[] =>
      [...this.#balancers, ...segment.seen(machine).map(({ plug, address }) => plug.deviceTo(address))].filter(
        ({ owner }) => owner.machine !== machine,
      );
    const tunnel = { vni: network.swarm?.vxlanId ?? 0, isEncrypted: isEncrypted(network), remotes };
    master.uplink = inner.addDevice({ name: 'vxlan0', kind: 'vxlan', master, tunnel, ...common });
    inner.route = (address, port) =>
      master.reaches(address) ? this.neighbour(address, port, gateway) : { fault: 'network is unreachable', after: 0 };

    const sandbox = (this.sandbox = namespace(spec.Ingress ? 'ingress_sbox' : `lb_${id.slice(0, 9)}`));
    sandbox.balancer = this;
    for (const [name, value] of Object.entries(sysctls)) sandbox.sysctls.set(`net.ipv4.vs.${name}`, value);
    sandbox.route = (address, port) => {
      const { ip: source, gateway: router } = sandbox.deviceTo(address);
      if (master.reaches(address)) return this.neighbour(address, port, source);
      return router ? { to: host, address, port, source, isTransit: !host.owns(address) } : inner.route(address, port);
    };
    this.readdress();
  }

  /** Gives the load balancer the address that the managers have assigned. Until they have, it uses the gateway's. */
  readdress(): void {
    const { sandbox, bridge } = this;
    const { address } = this.#network.balancer ?? bridge;
    sandbox.removeDevice('eth0');
    this.#segment.balancers.set(
      sandbox.machine,
      addVeth(sandbox, bridge, this.#id, { address, mac: macOf(address.split('/')[0]!) }),
    );
    this.#revision = -1;
  }

  /** Sends no connections to the stations with these IDs. */
  leaveOut(ids: ReadonlySet<string>): void {
    if (ids.size > 0 || this.#leftOut.size > 0) this.#revision = -1;
    this.#leftOut = ids;
  }

  close(): void {
    this.#segment.balancers.delete(this.sandbox.machine);
    this.sandbox.close();
    this.bridge.owner.close();
  }

  get #address(): string {
    return this.sandbox.devices.get('eth0')!.ip;
  }

  get #balancers(): Device[] {
    return this.#segment
      .peers(this.sandbox.machine)
      .flatMap(({ machine }) => this.#segment.balancers.get(machine) ?? []);
  }

  /** The next hop to an address on this network: a virtual IP, a container, or a node's load balancer. */
  neighbour(address: string, port: number, source: string): RouteStep {
    const { sandbox } = this;
    // The load balancer itself answers pings.
    if (this.services().some(({ vip }) => vip === address))
      return { to: sandbox, address, port, source, isInstant: port !== 0 };
    const to =
      this.#segment.at(sandbox.machine, address)?.plug ??
      [...this.#balancers, this.bridge].find(({ ip }) => ip === address)?.owner;
    return to ? { to, address, port, source } : NO_NEIGHBOUR;
  }

  /** Tasks can change thousands of times between two connections, so the table is only rebuilt when it's needed. */
  services(): readonly VirtualService[] {
    if (this.#revision === this.#segment.revision) return this.#services;
    this.#revision = this.#segment.revision;
    const { machine, netfilter } = this.sandbox;
    const { id, subnet } = this.#network;
    this.#services = [...this.#segment.virtual(machine)].flatMap(([vip, all]) => {
      const stations = all.filter((station) => !this.#leftOut.has(station.id));
      const mark = stations[0] && this.#node.markOf(id, stations[0].service!.id);
      const known = this.#services.find((service) => service.mark === mark)?.backends;
      const usage = (address: string): BackendUsage =>
        known?.get(address) ?? {
          connections: 0,
          incoming: { packets: 0, bytes: 0 },
          outgoing: { packets: 0, bytes: 0 },
        };
      return mark
        ? { mark, vip, stations, backends: new Map(stations.map(({ address }) => [address, usage(address)])) }
        : [];
    });
    const rules = this.#services.flatMap(({ mark, vip, stations }) => [
      `nat -A POSTROUTING -d ${formatSubnet(subnet!)} -m ipvs --ipvs -j SNAT --to-source ${this.#address}`,
      `mangle -A INPUT -d ${vip}/32 ${markTarget(mark)}`,
      ...[...new Set(stations.flatMap(({ service }) => [...service!.published.keys()]))].map(
        (port) => `mangle -A PREROUTING -p tcp -m tcp --dport ${port} ${markTarget(mark)}`,
      ),
    ]);
    for (const line of this.#rules) if (!rules.includes(line)) netfilter.remove(line);
    for (const line of rules) if (!this.#rules.includes(line)) netfilter.add(line);
    this.#rules = rules;
    return this.#services;
  }

  choose(mark: number, { address, port }: Header): RouteStep {
    const { vip, stations = [], backends } = this.#services.find((service) => service.mark === mark) ?? {};
    const isVirtual = address === vip;
    const behind = isVirtual ? stations : stations.filter(({ service }) => service?.published.has(port));
    const chosen = this.#node.turns.next(`${this.#network.id} ${isVirtual ? vip : port}`, behind);
    const backend = chosen && backends?.get(chosen.address);
    if (!backend) return { fault: 'connection refused', after: 0 };
    backend.connections++;
    const source = this.#address;
    return {
      to: chosen.plug,
      address: chosen.address,
      port,
      source,
      via: isVirtual ? vip : source,
      backend,
      candidates: behind,
    };
  }
}
