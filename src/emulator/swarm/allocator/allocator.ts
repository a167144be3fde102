import type { NetworkAttachmentConfig } from '../../api/index.ts';
import type { Endpoint, Network, NetworkAttachment, Node, Service, Task } from '../objects.ts';
import { same } from '../same.ts';
import { moved, terminal, wanted } from '../states.ts';
import { watch, worklist, type Leader } from '../store/store.ts';
import type { StoreChange } from '../store/tables.ts';
import type { Transaction, View } from '../store/transaction.ts';
import { Addresses } from './addresses.ts';
import { Ports } from './ports.ts';
import { formatIp, formatSubnet, freeSubnet, overlaps, parseSubnet, type Subnet } from './subnet.ts';
import type { SwarmEvent } from '../trace-events.ts';

export const DEFAULT_POOL = '10.0.0.0/8';
/** Networks that belong to each node. The swarm allocates nothing on them. */
const LOCAL = new Set(['host', 'bridge', 'none', 'null']);

const NO_ADDRESS = 'could not find an available IP';

/** Logs why an object has to wait, once for each of its versions. */
type Report = (object: object, message: string, error: string) => void;

export const publishes = (service: Service): boolean =>
  (service.spec.EndpointSpec?.Ports ?? []).some((port) => port.PublishMode !== 'host');

/** The networks that a service's tasks join, as the spec names them. */
export const networksOf = (service: Service): readonly NetworkAttachmentConfig[] =>
  service.spec.TaskTemplate.Networks ?? service.spec.Networks ?? [];

/**
 * Allocates subnets, virtual IPs, the addresses of tasks and load balancers, and published ports. Tasks that have all
 * they need go on to the scheduler (models moby/swarmkit manager/allocator).
 */
export function allocate(leader: Leader): void {
  const { store } = leader;
  const addresses = new Addresses();
  const ports = new Ports();
  /** Nodes that may lack a load-balancer address, or have one that they no longer need, each with the networks that had none left for it. */
  const unsettled = new Map<string, readonly string[]>();
  const recheck = (nodeId: string): void => void unsettled.set(nodeId, unsettled.get(nodeId) ?? []);
  const unsettle = (): void => {
    for (const { id } of store.all('node')) recheck(id);
  };
  /** Versions of services that have all they need, so that a change of one task doesn't check every service. */
  let complete = new WeakSet<Service>();
  const reported = new WeakSet<object>();
  const report: Report = (object, message, error) => {
    if (!reported.has(object)) leader.scope.log('error', message, { error, module: 'node' });
    reported.add(object);
  };
  const round = worklist(leader, (tx) => new Round(tx, addresses, ports, report).run(unsettled, complete));
  for (const [kind, after] of store.snapshot()) addresses.follow({ kind, before: undefined, after } as StoreChange);
  watch(leader, (change) => {
    addresses.follow(change);
    // Nodes get an address on a new ingress network only when they change or get a task (recordings 242 and 243).
    const isEager = leader.follows?.('a new ingress network reaches every node') === true;
    if (change.kind === 'network') {
      if (!change.after || isEager) unsettle();
      complete = new WeakSet();
    }
    if (change.kind === 'network' || change.kind === 'service') round('');
    else if (change.kind === 'node') {
      if (!change.after) unsettled.delete(change.before?.id ?? '');
      else if (!change.before || lacksIngress(store, change.after)) recheck(change.after.id);
      else return;
      round('');
    } else if (change.kind === 'task') {
      const { before: old, after } = change;
      const ended = old && after && terminal(old) !== terminal(after);
      if (old?.nodeId === after?.nodeId && old?.networks === after?.networks && !ended) return;
      for (const id of [old?.nodeId, after?.nodeId]) if (id) recheck(id);
      round('');
    }
  });
  unsettle();
  round('');
}

const lacksIngress = (view: View, { attachments }: Node): boolean =>
  view.all('network').some(({ id, spec }) => spec.Ingress && !(id in attachments));

/** Whether a service needs no allocation and never had one: it has no ports, and no network for an address. */
function bare({ spec: { EndpointSpec: spec }, endpoint }: Service, targets: readonly Network[]): boolean {
  return !endpoint && targets.length === 0 && !spec?.Ports?.length && spec?.Mode !== 'dnsrr';
}

function cidrs(text: string): Subnet[] {
  const cidr = parseSubnet(text);
  return cidr ? [cidr] : [];
}

class Round {
  readonly #tx: Transaction;
  readonly #addresses: Addresses;
  readonly #ports: Ports;
  readonly #report: Report;
  readonly #ingress: Network | undefined;
  #networks = new Map<string, Network>();

  constructor(tx: Transaction, addresses: Addresses, ports: Ports, report: Report) {
    this.#report = report;
    this.#tx = tx;
    this.#addresses = addresses;
    this.#ports = ports;
    addresses.begin();
    for (const network of tx.all('network')) if (!network.ipam && !network.spec.ConfigOnly) this.#network(network);
    for (const network of tx.all('network')) this.#networks.set(network.id, network);
    this.#ingress = [...this.#networks.values()].find((network) => network.spec.Ingress);
  }

  /**
   * @param unsettled the nodes to check; those that have all their addresses are removed
   * @param complete the services not to check; those that need nothing are added
   */
  run(unsettled: Map<string, readonly string[]>, complete: WeakSet<Service>): void {
    if (unsettled.size > 0)
      for (const node of this.#tx.all('node')) {
        const awaited = unsettled.get(node.id);
        const missing = awaited ? this.#node(node, awaited) : [];
        if (missing.length > 0) unsettled.set(node.id, missing);
        else unsettled.delete(node.id);
      }
    for (const service of this.#tx.all('service')) if (!complete.has(service)) this.#service(service, complete);
    for (const task of this.#tx.tasksIn('new')) this.#task(task);
  }

  #network(network: Network): void {
    const { cluster } = this.#tx;
    const config = network.spec.IPAM?.Config?.[0];
    const others = this.#tx.all('network');
    const taken = others.flatMap(({ ipam }) => cidrs(ipam?.subnet ?? ''));
    const pools = cluster.defaultAddressPool.length > 0 ? cluster.defaultAddressPool : [DEFAULT_POOL];
    const subnet = config?.Subnet
      ? parseSubnet(config.Subnet)
      : freeSubnet(
          pools.flatMap((pool) => cidrs(pool)),
          cluster.subnetSize,
          taken,
        );
    // A subnet that overlaps with another network's is accepted when the network is created, which then waits for the
    // subnet without an error.
    if (!subnet || taken.some((other) => overlaps(other, subnet))) {
      const reason = subnet
        ? 'invalid pool request: Pool overlaps with other one on this address space'
        : 'all predefined address pools have been fully subnetted';
      return this.#report(
        network,
        `Failed allocation for network ${network.id}`,
        `failed allocating pools and gateway IP for network ${network.id}: ${reason}`,
      );
    }
    const vxlanId = this.#addresses.nextVxlanId(others);
    const gateway = config?.Gateway || formatIp(subnet.base + 1);
    const range = config?.IPRange;
    this.#tx.update('network', { ...network, vxlanId, ipam: { subnet: formatSubnet(subnet), gateway, range } });
    this.#addresses.reserve(network.id, gateway);
  }

  /**
   * Allocates a node's load-balancer addresses: on the ingress network, and on all networks of its tasks. Returns the
   * networks on which one is missing.
   *
   * @param awaited the networks on which one was missing before. The node still gets the next free address there if its
   *   tasks were rejected meanwhile, or their successors would take all addresses again.
   */
  #node(node: Node, awaited: readonly string[]): string[] {
    const needed = new Set(this.#ingress ? [this.#ingress.id] : []);
    for (const id of awaited) if (this.#networks.has(id)) needed.add(id);
    for (const task of this.#tx.tasksOn(node.id))
      if (!terminal(task)) for (const { network } of task.networks) needed.add(network.id);
    const attachments: Record<string, string> = {};
    for (const id of needed) {
      const network = this.#networks.get(id);
      const address = node.attachments[id] ?? (network && this.#address(node, network));
      if (address) attachments[id] = address;
      else if (network?.ipam)
        this.#report(node, `Failed to allocate network resources for node ${node.id}`, NO_ADDRESS);
    }
    if (!same(attachments, node.attachments)) this.#tx.update('node', { ...node, attachments });
    return [...needed].filter((id) => !(id in attachments));
  }

  #service(service: Service, complete: WeakSet<Service>): void {
    const spec = service.spec.EndpointSpec;
    const targets = this.#targets(service);
    if (!targets || bare(service, targets)) return;
    const old = service.endpoint?.virtualIps ?? [];
    const before = old.map(({ networkId }) => networkId);
    // The service's existing virtual IPs keep their order. Those on further networks follow.
    const kept = before.flatMap((id) => targets.find((network) => network.id === id) ?? []);
    const vips = spec?.Mode === 'dnsrr' ? [] : [...new Set([...kept, ...targets])];
    const after = vips.map(({ id }) => id);
    if (same(spec ?? {}, service.endpoint?.spec) && same(after, before)) return void complete.add(service);
    const ports = this.#ports.allocate(service, this.#tx.all('service'));
    if (!ports) return;
    const virtualIps: Endpoint['virtualIps'][number][] = [];
    for (const network of vips) {
      const addr = old.find((vip) => vip.networkId === network.id)?.addr ?? this.#address(service, network);
      if (!addr)
        return this.#report(
          service,
          `Failed allocation for service ${service.id}`,
          `${NO_ADDRESS} while allocating VIP`,
        );
      virtualIps.push({ networkId: network.id, addr });
    }
    this.#tx.update('service', { ...service, endpoint: { spec: spec ?? {}, ports, virtualIps } });
  }

  /** The swarm networks of a service, ingress first; undefined if one of them does not exist. */
  #targets(service: Service): Network[] | undefined {
    return this.#ready(networksOf(service), publishes(service) ? [this.#ingress] : []);
  }

  #ready(
    configs: readonly NetworkAttachmentConfig[],
    first: readonly (Network | undefined)[] = [],
  ): Network[] | undefined {
    const found = [...first];
    for (const { Target } of configs) if (!LOCAL.has(Target)) found.push(this.#find(Target));
    return found.every((network) => network?.ipam) ? (found as Network[]) : undefined;
  }

  #find(target: string): Network | undefined {
    return this.#networks.get(target) ?? [...this.#networks.values()].find((network) => network.spec.Name === target);
  }

  #task(task: Task): void {
    if (task.desiredState === 'remove') return;
    if (task.serviceId === '') {
      const configs = task.spec.Networks ?? [];
      this.#place(task, this.#ready(configs), configs, undefined);
      return;
    }
    const service = this.#tx.get('service', task.serviceId);
    const targets = service && this.#targets(service);
    if (!service || !targets) return;
    const { endpoint } = service;
    if (!bare(service, targets) && !(endpoint && same(service.spec.EndpointSpec ?? {}, endpoint.spec)))
      return this.#report(
        task,
        'task allocation failure',
        `service ${service.id} to which task ${task.id} belongs has pending allocations`,
      );
    this.#place(task, targets, networksOf(service), endpoint);
  }

  /**
   * Allocates a task's addresses and passes the task on to the scheduler. The task waits while one of its networks has
   * no free address.
   */
  #place(
    task: Task,
    targets: readonly Network[] | undefined,
    configs: readonly NetworkAttachmentConfig[],
    endpoint: Endpoint | undefined,
  ): void {
    if (!targets) return;
    const networks: NetworkAttachment[] = [];
    for (const network of targets) {
      const config = configs.find(({ Target }) => Target === network.id || Target === network.spec.Name);
      const [requested] = config?.Addresses ?? [];
      const needed = wanted(task) || task.jobIteration !== undefined;
      const address = needed ? this.#address(task, network, requested) : '';
      if (address === undefined)
        return this.#report(
          task,
          'task allocation failure',
          `failed to allocate network IP for task ${task.id} network ${network.id}: ${requested === undefined ? NO_ADDRESS : 'Address already in use'}`,
        );
      networks.push({ network, addresses: address ? [address] : [], aliases: config?.Aliases ?? [] });
    }
    const status = moved(task.status, 'pending', 'pending task scheduling', this.#tx.now);
    this.#tx.update('task', { ...task, networks, endpoint: endpoint ?? task.endpoint, status });
  }

  #address(owner: Node | Service | Task, network: Network, requested?: string): string | undefined {
    const address = requested === undefined ? this.#addresses.next(network) : this.#addresses.claim(network, requested);
    if (!address) this.#tx.trace?.record<SwarmEvent>({ kind: 'no-address', about: owner.id, network });
    return address;
  }
}
