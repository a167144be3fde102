import type { Host } from '../../host/index.ts';
import { NetError, type Segment, type Station } from '../../net/index.ts';
import { millisecond, run, Signal, wait, type Cancel, type Co, type Routine } from '../../sim/index.ts';
import type { Logger } from '../../swarm/logger.ts';
import type { EngineTraits } from '../versions.ts';
import { watchPeers } from './gossip-log.ts';
import { openGossip } from './gossip-ports.ts';
import { bridgeName, planEndpoint } from './network.ts';
import { PortGenerations } from './port-generations.ts';
import type { NetworkStore } from './store.ts';
import { addVeth } from './veth.ts';

/** The ID of the routing mesh's own network namespace. */
const SANDBOX = 'ingress-sbox';

/** How long news takes to reach every node: half the interval between two rounds of gossip. */
const GOSSIP = 100 * millisecond;

/**
 * The routing mesh on one node: every published port forwards each connection to the next running task, on any node
 * (models moby libnetwork/service_linux.go, where IPVS does so round robin). The nodes exchange their tasks on the
 * ingress network.
 */
export class Mesh {
  readonly #host: Host;
  readonly #networks: NetworkStore;
  /** Functions that close the published ports, by port. */
  readonly #ports = new Map<number, Cancel>();
  readonly #log: Logger;
  readonly #traits: () => EngineTraits;
  /** Undefined if this engine takes in every task. */
  #generations: PortGenerations | undefined;
  #unwatchPeers: Cancel | undefined;
  #ingress: string | undefined;
  #closeGossip: Cancel | undefined;
  #unwatch: Cancel | undefined;
  #armed: Cancel | undefined;
  #setup: Routine | undefined;
  readonly #settled = new Signal<void>();

  constructor(host: Host, networks: NetworkStore, log: Logger, traits: () => EngineTraits) {
    this.#traits = traits;
    this.#log = log;
    this.#host = host;
    this.#networks = networks;
  }

  /** Sets up the mesh's sandbox, which takes some time. */
  setUp(work: Co<void>, done: () => void): void {
    this.#setup?.kill();
    this.#setup = run(this.#host.clock, work, () => {
      this.#setup = undefined;
      this.#settled.emit();
      done();
    });
  }

  /** Waits until the sandbox is set up: the containers of tasks are created after it. */
  *settled(): Co<void> {
    if (this.#setup) yield* wait<void>((resume) => this.#settled.subscribe(() => resume.value()));
  }

  /**
   * Joins an ingress network, or leaves the mesh if there is none. The nodes of a swarm exchange gossip in both cases.
   */
  follow(ingress: string | undefined): void {
    this.#closeGossip ??= openGossip(this.#host);
    if (ingress !== undefined) this.#connectSandbox(ingress);
    if (ingress === this.#ingress) return;
    this.#leave();
    if (ingress === undefined) return;
    this.#ingress = ingress;
    this.#unwatchPeers = watchPeers(this.#log, this.#segment(ingress), this.#host.name);
    this.#unwatch = this.#segment(ingress).changed.subscribe(() => this.#balanceSoon());
    this.#balance();
  }

  /** The sandbox is on the gateway bridge like a container, and published ports lead to it. */
  #connectSandbox(ingress: string): void {
    const networks = this.#networks;
    const bridge = networks.ensureGatewayBridge();
    if (!bridge.endpoints.has(SANDBOX)) networks.allocate(bridge, SANDBOX, `gateway_${SANDBOX}`, planEndpoint(bridge));
    const network = networks.byId(ingress);
    const plug = network?.subnet && bridge.subnet && networks.overlayOf(network).sandbox;
    if (!plug || plug.devices.has('eth1')) return;
    const { id, address, prefix, mac } = bridge.endpoints.get(SANDBOX)!.endpoint;
    addVeth(plug, networks.bridgeOf(bridge), id, { address: `${address}/${prefix}`, mac, gateway: bridge.gateway });
    plug.segment(bridge.id).join({ id, plug, address, names: [], service: undefined });
  }

  /** Frees the sandbox's address on the gateway bridge. */
  releaseSandbox(): void {
    const here = this.#networks.named('docker_gwbridge')?.endpoints.get(SANDBOX);
    if (here) this.#networks.release(SANDBOX, here.endpoint);
  }

  /** Leaves the mesh and stops the gossip with other nodes. */
  close(): void {
    this.#leave();
    this.#closeGossip?.();
    this.#closeGossip = undefined;
  }

  #leave(): void {
    for (const close of this.#ports.values()) close();
    this.#ports.clear();
    this.#unwatchPeers?.();
    this.#unwatch?.();
    this.#armed?.();
    this.#unwatch = this.#armed = this.#ingress = this.#generations = undefined;
  }

  #segment(ingress: string): Segment {
    return this.#host.plug.segment(ingress);
  }

  #balanceSoon(): void {
    this.#armed ??= this.#host.clock.after(GOSSIP, () => this.#balance());
  }

  /** Opens the ports that the known tasks publish, and closes all others. */
  #balance(): void {
    this.#armed = undefined;
    const seen = this.#ingress === undefined ? [] : this.#segment(this.#ingress).seen(this.#host.name);
    const generations = this.#leaveOut(seen);
    const mappings = seen.flatMap(({ service }) => [...(service?.published ?? [])]);
    const ports = new Set(mappings.filter((mapping) => generations?.opens(...mapping) ?? true).map(([port]) => port));
    for (const [port, close] of this.#ports) {
      if (ports.has(port)) continue;
      close();
      this.#ports.delete(port);
    }
    for (const port of ports) if (!this.#ports.has(port)) this.#open(port);
  }

  /** Keeps tasks with changed ports out of the load balancer, if this engine has that bug. */
  #leaveOut(seen: readonly Station[]): PortGenerations | undefined {
    const network = this.#ingress === undefined ? undefined : this.#networks.byId(this.#ingress);
    const isSound = this.#traits().balancesChangedPorts || this.#host.olderRules?.has('the mesh takes in every task');
    if (!network?.subnet || isSound) return undefined;
    const generations = (this.#generations ??= new PortGenerations());
    for (const { vip } of generations.follow(seen))
      this.#log('error', `Failed add IP alias ${vip} to network ${network.id} LB endpoint interface eth0: file exists`);
    this.#networks.overlayOf(network).leaveOut(generations.leftOut);
    return generations;
  }

  /**
   * Opens a port of the mesh. If another process of the host uses the port, it keeps it until it ends, which the real
   * dockerd only logs: when a service changes from host mode to the mesh, nodes that it has not updated still use the port.
   */
  #open(port: number): void {
    try {
      // The engine only listens to reserve the port. Without its NAT rule, clients connect but never get an answer.
      const stop = this.#host.plug.listen(port, () => undefined);
      const bridge = this.#networks.ensureGatewayBridge();
      const address = bridge.endpoints.get(SANDBOX)?.endpoint.address ?? '';
      const unpublish = this.#networks.firewall.publish(port, address, bridgeName(bridge));
      this.#ports.set(port, () => {
        stop();
        unpublish();
      });
    } catch (error) {
      if (!(error instanceof NetError)) throw error;
      this.#balanceSoon();
    }
  }
}
