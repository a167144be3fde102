import type { Micros } from '../sim/index.ts';
import { decide, type Hook, type LogEntry, type Table, type TableName } from './netfilter.ts';
import type { Counter, Header, Packet, Protocol, Rule } from './rule.ts';
import type { Blocker, Burst, Device, Leg, Netns, Sighting, Tunnel, FirewallVerdict } from './types.ts';
import type { NetEvent } from './trace-events.ts';

/** The UDP port of overlay networks. */
const VXLAN_PORT = 4789;

/** The bytes of a packet's headers, with IP's. TCP's include the timestamp option. */
export const headerSizes: Readonly<Record<Protocol, number>> = { tcp: 52, udp: 28, icmp: 28, esp: 20 };
/** The bytes of the other TCP options in a SYN. */
const SYN_OPTIONS = 8;

/** The bytes that VXLAN and its encryption add to a packet (moby libnetwork/drivers/overlay maxMTU). */
export const overheadOf = (tunnel: Pick<Tunnel, 'isEncrypted'> | undefined): number =>
  tunnel ? (tunnel.isEncrypted ? 76 : 50) : 0;

export const reversed = ({ source, sourcePort, address, port }: Header): Header => ({
  source: address,
  sourcePort: port,
  address: source,
  port: sourcePort,
});

/** The VXLAN interface through which a leg leaves its machine. */
export const tunnelOf = ({ from, to, out }: Leg): Tunnel | undefined =>
  from.machine === to.machine ? undefined : out.peer?.master?.uplink?.tunnel;

/**
 * One packet's way through interfaces and firewalls, up to where it's dropped. Following the packet changes nothing but
 * collects the counters and captures on the way, so that `send` can repeat it cheaply for all packets of its kind.
 */
export class Trip implements Packet {
  verdict: FirewallVerdict = 'allow';
  blocker: Blocker | undefined;
  /** How long the packet has travelled. */
  delay: Micros = 0;
  at: Netns;
  header: Header;
  original: Header;
  into = '';
  out = '';
  mark = 0;
  isTranslated = false;
  isBalanced = false;
  protocol: Protocol;
  readonly isFirst: boolean;
  readonly isReply: boolean;
  hops = 0;
  #mtu = 0;
  #counters: Counter[] = [];
  #sightings: Omit<Sighting, 'burst' | 'mtu'>[] | undefined;
  /** The trips of the datagrams that carry this packet between machines. */
  #carriers: Trip[] | undefined;
  #inner: Sighting['inner'];
  #logs: LogEntry[] | undefined;
  #isTranslatable: boolean;

  constructor(protocol: Protocol, kind: 'first' | 'forth' | 'back', at: Netns, header: Header) {
    this.protocol = protocol;
    this.isFirst = this.#isTranslatable = kind === 'first';
    this.isReply = kind === 'back';
    this.at = at;
    this.header = this.original = header;
  }

  /** Passes the chains of a hook. As in Linux, only a connection's first packet goes through the NAT table. */
  hook(hook: Hook, out?: Device): void {
    const { raw, mangle, nat, filter } = this.at.netfilter.tables;
    this.out = out?.name ?? '';
    if (raw) this.#chain('raw', raw, hook);
    if (mangle) this.#chain('mangle', mangle, hook);
    // A packet on the loopback interface has already been through that table, on its way out.
    const rule = nat && this.#isTranslatable && this.into !== 'lo' ? this.#chain('nat', nat, hook) : undefined;
    if (rule) this.#translate(rule, out);
    if (filter) this.#chain('filter', filter, hook);
    if (this.protocol === 'udp') this.#countDatagram(hook);
  }

  #countDatagram(hook: Hook): void {
    const { udp, listeningUdp } = this.at;
    if (hook === 'OUTPUT') this.count(udp.sent);
    if (hook !== 'INPUT') return;
    const isExpected = this.isReply || listeningUdp.has(this.header.port);
    this.count(this.#inner?.isCorrupt ? udp.corrupt : isExpected ? udp.received : udp.unknownPort);
  }

  #chain(name: TableName, table: Table, hook: Hook): Rule | undefined {
    const chain = table.get(hook);
    if (!chain || this.verdict !== 'allow') return undefined;
    const rule = decide(table, chain, this, this.#counters);
    if (!rule) this.#counters.push(chain);
    if ((rule?.target ?? chain.policy) === 'DROP') this.verdict = 'deny';
    else if (rule?.target === 'REJECT') this.verdict = /port|reset/.test(rule.argument) ? 'reject' : 'prohibit';
    if (this.verdict !== 'allow')
      this.blocker = { by: 'firewall', at: this.at, table: name, hook, packet: this.snapshot() };
    return rule;
  }

  /** The packet as a firewall sees it now. Matching the copy against rules logs nothing. */
  snapshot(): Packet {
    const { at, protocol, header, original, into, out, isFirst, isReply, isTranslated, isBalanced, mark } = this;
    return { at, protocol, header, original, into, out, isFirst, isReply, isTranslated, isBalanced, mark, log() {} };
  }

  #translate({ target, argument }: Rule, out: Device | undefined): void {
    let { source, address, port } = this.header;
    if (target === 'SNAT') source = argument;
    else if (target === 'MASQUERADE') source = out?.ip ?? source;
    else if (target === 'DNAT' || target === 'REDIRECT') {
      const [to, digits] =
        target === 'DNAT' ? argument.split(':') : [this.at.devices.get(this.into || 'lo')?.ip, argument];
      address = to || address;
      port = Number(digits) || port;
      this.isTranslated = true;
      if (out) this.out = this.at.deviceTo(address).name;
    }
    this.header = { source, sourcePort: this.header.sourcePort, address, port };
  }

  /** Passes the packet on as a router does. */
  forward(out: Device): void {
    this.hops++;
    if (this.at.sysctls.get('net.ipv4.ip_forward') === '0') this.drop({ by: 'forwarding', at: this.at });
    this.hook('FORWARD', out);
  }

  log(rule: Rule): void {
    const entry = this.at.netfilter.logger?.(rule, this);
    if (entry) (this.#logs ??= []).push(entry);
  }

  drop(blocker?: Blocker): void {
    if (this.verdict !== 'allow') return;
    this.verdict = 'deny';
    this.blocker = blocker;
  }

  /** Adds a counter that the packet passes here. */
  count(counter: Counter): void {
    if (this.verdict === 'allow') this.#counters.push(counter);
  }

  /** Takes the packet from one interface to another, over the bridges and tunnels between them. */
  cross(out: Device, into: Device, latency: Micros, arrives: boolean): void {
    const [near, far] = [out.peer, into.peer];
    const [entrance, exit] = [(near?.master ?? out).uplink, (far?.master ?? into).uplink];
    this.#mtu ||= out.mtu;
    this.#pass(out, 'Out', out, into);
    if (near) this.#pass(near, 'P', out, into);
    if (near?.master && far) this.#bridge(near.master, out, into);
    if (entrance?.tunnel && exit && entrance !== exit) {
      this.#pass(entrance, 'Out', out, into);
      this.#tunnel(entrance.tunnel, out, into, latency, arrives);
      this.delay += latency;
      this.#pass(exit, 'P', out, into);
      this.#bridge(exit.master!, out, into);
    } else {
      this.delay += latency;
      if (!arrives) this.drop({ by: 'link', at: out.owner, to: into.owner });
    }
    if (far) this.#pass(far, 'Out', out, into);
    this.#pass(into, 'In', out, into);
    this.at = into.owner;
    this.into = into.name;
    this.mark = 0;
    this.isBalanced = this.isTranslated = false;
  }

  /** A bridge shows the frames that it switches to the FORWARD chain (br_netfilter). */
  #bridge(bridge: Device, from: Device, to: Device): void {
    this.#show(bridge, 'P', from, to);
    this.at = bridge.owner;
    this.into = bridge.name;
    if (this.at.sysctls.get('net.bridge.bridge-nf-call-iptables') !== '0') this.hook('FORWARD', bridge);
  }

  #tunnel(tunnel: Tunnel, from: Device, to: Device, latency: Micros, arrives: boolean): void {
    if (this.verdict !== 'allow') return;
    const { header, protocol } = this;
    const [sender, receiver] = [from.owner.root, to.owner.root];
    // The kernel derives the source port from a hash of the inner header.
    const sourcePort = 32_768 + ((header.sourcePort * 31 + header.port * 17) % 28_232);
    const outer = { source: sender.address, sourcePort, address: receiver.address, port: VXLAN_PORT };
    const carrier = new Trip('udp', 'first', sender, outer);
    // Only checksums that are left to the card go wrong, so pings still work (moby/moby#41775).
    const { driver, disabled } = sender.card;
    const isOffloaded = protocol !== 'icmp' && !tunnel.isEncrypted && !disabled.has('tx-checksum-ip-generic');
    const isCorrupt = driver === 'vmxnet3' && isOffloaded;
    carrier.#inner = { protocol, header, from, to, hops: this.hops, tunnel, isCorrupt };
    carrier.delay = this.delay;
    carrier.toMachine(receiver, latency, arrives);
    if (carrier.#sightings) (this.#sightings ??= []).push(...carrier.#sightings.splice(0));
    (this.#carriers ??= []).push(carrier);
    const { blocker } = carrier;
    if (blocker?.by === 'link') this.drop({ by: 'link', at: from.owner, to: to.owner });
    else if (blocker || isCorrupt) this.drop(blocker ?? { by: 'checksum', at: sender });
  }

  /** Takes a machine's own packet to another machine. An encrypted one passes both firewalls a second time, as ESP. */
  toMachine(receiver: Netns, latency: Micros, arrives: boolean): this {
    const { protocol } = this;
    this.#isTranslatable = false;
    const out = this.at.devices.get('eth0')!;
    const isEncrypted = this.#inner?.tunnel.isEncrypted;
    this.hook('OUTPUT', out);
    if (isEncrypted) {
      this.protocol = 'esp';
      this.hook('OUTPUT', out);
    }
    this.hook('POSTROUTING', out);
    this.cross(out, receiver.devices.get('eth0')!, latency, arrives);
    this.hook('PREROUTING');
    this.hook('INPUT');
    this.protocol = protocol;
    if (isEncrypted) this.hook('INPUT');
    return this;
  }

  #pass(device: Device, direction: Sighting['direction'], from: Device, to: Device): void {
    this.count(direction === 'Out' ? device.sent : device.received);
    this.#show(device, direction, from, to);
  }

  #show(device: Device, direction: Sighting['direction'], from: Device, to: Device): void {
    if (device.owner.taps.length === 0 || this.verdict !== 'allow') return;
    const { protocol, header, delay: at } = this;
    (this.#sightings ??= []).push({
      device,
      direction,
      from,
      to,
      protocol,
      header,
      at,
      hops: this.hops,
      inner: this.#inner,
    });
  }

  /** Counts packets on the way so far, and shows them to the captures there. `start` is when they were sent. */
  send(burst: Burst, start: Micros): void {
    const { packets, size, flags } = burst;
    const inner = this.#inner;
    if (this.blocker && !inner) this.at.clock.trace?.record<NetEvent>({ kind: 'drop', blocker: this.blocker });
    const headers =
      headerSizes[(inner ?? this).protocol] + overheadOf(inner?.tunnel) + (flags[0] === 'S' ? SYN_OPTIONS : 0);
    const bytes = size + packets * headers;
    for (const counter of this.#counters) {
      counter.packets += packets;
      counter.bytes += bytes;
    }
    if (this.#logs) for (const log of this.#logs) log(flags, packets, bytes);
    if (this.#sightings)
      for (const sighting of this.#sightings)
        for (const tap of sighting.device.owner.taps)
          tap({ ...sighting, at: start + sighting.at, burst, mtu: this.#mtu });
    if (this.#carriers) for (const carrier of this.#carriers) carrier.send(burst, start);
  }
}

/**
 * Whether a firewall would drop what one machine sends over an open connection to another's port. Nothing is sent,
 * counted or logged.
 */
export function isFirewalled(from: Netns, to: Netns, port: number, protocol: 'tcp' | 'udp' = 'tcp'): boolean {
  // Any of the clients' ports would do, but taking the next free one would change the machine.
  const header = { source: from.address, sourcePort: 49_152, address: to.address, port };
  return new Trip(protocol, 'forth', from, header).toMachine(to, 0, true).verdict !== 'allow';
}

/**
 * Whether a rule in one of a machine's filter chains stops a new TCP connection from another machine, if it gets that far.
 * @param target the port to which the machine forwards it, unless the connection is for the machine itself
 */
export function hasRuleAgainst(name: string, from: Netns, to: Netns, port: number, target?: number): boolean {
  const { filter } = to.netfilter.tables;
  const chain = filter?.get(name);
  const trip = new Trip('tcp', 'first', to, { source: from.address, sourcePort: 49_152, address: to.address, port });
  const arrived = { ...trip.snapshot(), into: 'eth0' };
  const packet = target
    ? { ...arrived, out: 'docker_gwbridge', isTranslated: true, header: { ...arrived.header, port: target } }
    : arrived;
  return /^(DROP|REJECT)$/.test((chain && decide(filter!, chain, packet, [])?.target) ?? '');
}

/** One packet. Only those of TCP have flags. */
export const single = (flags: string, size = 0, sequence = 0, acknowledged = 0): Burst => ({
  flags,
  packets: 1,
  size,
  segment: Infinity,
  sequence,
  acknowledged,
  message: undefined,
});
