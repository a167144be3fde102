import type { Cancel, Clock, Co, Micros, Signal } from '../sim/index.ts';
import type { Hook, Netfilter, TableName } from './netfilter.ts';
import type { Counter, Header, Packet, Protocol } from './rule.ts';

/** Why a connection could not be made, or has ended, in the words that programs print. */
export type NetFault =
  | 'connection refused'
  | 'connection timed out'
  | 'no route to host'
  | 'network is unreachable'
  | 'connection reset by peer'
  | 'no such host'
  | 'address already in use';

export class NetError extends Error {
  readonly fault: NetFault;
  /** The part of the path that was reached: see `Connection.path`. */
  readonly path: readonly string[];

  constructor(fault: NetFault, path: readonly string[] = []) {
    super(fault);
    this.fault = fault;
    this.path = path;
  }
}

/** Another program listens on the port already. */
export class PortTaken extends NetError {
  readonly port: number;

  constructor(port: number) {
    super('address already in use');
    this.port = port;
  }
}

/**
 * One end of a stream of typed messages between two addresses. Messages arrive in order, after the latency of the
 * links.
 */
export interface Connection {
  readonly peerAddress: string;
  readonly open: boolean;
  /** After how long without a packet this end sends a TCP keepalive probe. Infinite unless keepalive is on. */
  readonly keepAlive: Micros;
  /** Turns TCP keepalive on. Without an idle time of its own, the socket uses `net.ipv4.tcp_keepalive_time`. */
  setKeepAlive: (idle?: Micros) => void;
  /** The machines and addresses on the way, from the end that dialled to the one that accepted. */
  readonly path: readonly string[];
  /** The namespace that accepted: a host's name, or a container's ID. */
  readonly server: string;
  readonly flow?: Flow;
  /** Sends a message, which is dropped if the connection is no longer open. */
  send: (message: unknown) => void;
  /** Sets the only listener, which first gets the earlier messages. */
  onMessage: (listener: (message: unknown) => void) => void;
  /**
   * The listener is called once: with undefined if the other end closed the connection, otherwise with the fault. It is
   * not called after `close` on this end.
   */
  onClose: (listener: (fault: NetFault | undefined) => void) => void;
  /** Called when this end's own machine loses its power: programs that serve the connection must end then. */
  onPowerLoss?: (listener: () => void) => void;
  /** @param reason what the last packet tells the other end, as gRPC's trailers do */
  close: (reason?: string) => void;
  /** The reason with which the other end has closed the connection. */
  readonly closeReason?: string | undefined;
}

/** A packet's next hop. */
export interface Hop {
  /** The namespace that receives the packet. */
  readonly to: Netns;
  /** Destination. */
  readonly address: string;
  readonly port: number;
  /** The source address of packets that start here. */
  readonly source: string;
  /** The address of the load balancer that chose the destination. */
  readonly via?: string;
  /** The containers that it chose from. */
  readonly candidates?: readonly Station[];
  /** That load balancer's counters for the destination. */
  readonly backend?: BackendUsage;
  /** The receiver is only a gateway to the destination. */
  readonly isTransit?: boolean;
  /** The hop takes no time of its own, because the kernel passes the packet straight on. */
  readonly isInstant?: boolean;
  /** The packet went through a router, which lowers its TTL. */
  readonly routed?: boolean;
  /** The packet went through a proxy, which accepts before it connects: a refusal behind it becomes a reset. */
  readonly proxied?: boolean;
}

/** The result of a routing table: a hop, an error after some time, or undefined if the packet is lost. */
export type RouteStep = Hop | { readonly fault: NetFault; readonly after: Micros } | undefined;

/** A routing table. Port 0 means ICMP, which load balancers and port translation do not affect. */
export type Route = (address: string, port: number) => RouteStep;

/** A namespace's access to the network. */
export interface Plug {
  /** The host's name, or the container's ID. */
  readonly name: string;
  /** The machine's address. */
  readonly address: string;
  /** While this is false, nothing is sent or received (peers see silence, not refusals). */
  powered: boolean;
  /** Accepts connections on a port of this machine's address. Throws NetError when the port is taken. */
  listen: (port: number, accept: (connection: Connection) => void, pid?: number) => Cancel;
  /**
   * Connects; throws NetError (refused at once by a live host, timed out after 20 s by silence). 127.0.0.1 and
   * localhost are this namespace.
   */
  dial: (address: string, port: number, options?: DialOptions) => Co<Connection>;
}

export interface DialOptions {
  /** The connection stands for a Unix socket, which no packet filter sees. */
  readonly unfiltered?: boolean;
  /** The host's PID of the process that connects. */
  readonly pid?: number;
  /** Gets the list that becomes `Connection.path`, and grows as packets travel. It's for callers that may give up early. */
  readonly onPath?: (path: readonly string[]) => void;
  /** Gets the flow before its first packet is sent. */
  readonly onFlow?: (flow: Flow) => void;
}

/** The settings of a VXLAN interface. */
export interface Tunnel {
  readonly vni: number;
  readonly isEncrypted: boolean;
  /** The interfaces on other machines that the kernel has been told about. */
  readonly remotes: () => readonly Device[];
}

export interface DeviceSettings {
  readonly name: string;
  readonly kind: 'loopback' | 'ether' | 'bridge' | 'veth' | 'vxlan';
  /** With its prefix length. A bridge's ports have none. */
  readonly address?: string;
  readonly mac: string;
  mtu: number;
  /** The gateway of the default route, if that uses this interface. */
  gateway?: string | undefined;
  /** The bridge that it's a port of. */
  readonly master?: Device | undefined;
  readonly tunnel?: Tunnel | undefined;
}

/** A network interface. Its counters leave out the Ethernet headers. */
export interface Device extends DeviceSettings {
  readonly owner: Netns;
  readonly index: number;
  /** With and without the prefix length; empty if it has none. */
  readonly address: string;
  readonly ip: string;
  /** Whether an address is in its subnet. */
  readonly reaches: (address: string) => boolean;
  /** The other end of a veth pair. */
  peer: Device | undefined;
  /** A bridge's VXLAN port. */
  uplink: Device | undefined;
  readonly received: Counter;
  readonly sent: Counter;
}

/** A machine's network card. With checksum offload, vmxnet3 corrupts the VXLAN packets that it sends. */
export interface Card {
  driver: 'virtio_net' | 'vmxnet3';
  /** The offloads that were turned off since the last boot, by their names in `ethtool -k`. */
  readonly disabled: Set<string>;
}

export interface BackendUsage {
  connections: number;
  readonly incoming: Counter;
  readonly outgoing: Counter;
}

export interface VirtualService {
  /** The firewall mark that selects it. */
  readonly mark: number;
  readonly vip: string;
  /** By address. */
  readonly backends: ReadonlyMap<string, BackendUsage>;
}

/** The kernel's load balancer (IPVS) in a namespace. */
export interface LoadBalancer {
  /** Also brings the rules that mark their packets up to date. */
  services: () => readonly VirtualService[];
  /** Chooses the backend for a new connection. */
  choose: (mark: number, header: Header) => RouteStep;
}

/** A part of a connection's path, from one namespace to the next. */
export interface Leg {
  readonly from: Netns;
  readonly to: Netns;
  readonly out: Device;
  readonly into: Device;
  readonly hop: Hop;
  readonly lane: Lane;
  readonly backLane: Lane;
  /** What sends the packets. `diverted` is the socket of the leg before. */
  readonly sender: 'socket' | 'diverted' | 'router' | 'balancer';
  /** The header before the sender translates the source, in between, and after the receiver translates the destination. */
  readonly before: Header;
  wire: Header;
  after: Header;
  /** A packet has got through the sender's firewall. */
  hasLeft: boolean;
  /** The sender's own NAT rules changed the destination, so packets take the next leg instead. */
  isDiverted: boolean;
  /** The packets are for the receiver itself. */
  isDelivered: boolean;
}

/** What stopped a packet, and in which namespace. */
export type Blocker = { readonly at: Netns } & (
  | { readonly by: 'firewall'; readonly table: TableName; readonly hook: Hook; readonly packet: Packet }
  | { readonly by: 'link'; readonly to: Netns }
  | { readonly by: 'forwarding' | 'checksum' }
);

/** A connection, ping or datagram, as the kernels on its way track it. */
export interface Flow {
  readonly protocol: Protocol;
  /** The address that the client dialed. */
  readonly address: string;
  /** What stopped its latest lost packet. A completed handshake clears it. */
  readonly loss: { readonly blocker: Blocker; readonly isReply: boolean } | undefined;
  readonly legs: readonly Leg[];
  /** It stands for a Unix socket. */
  readonly isUnfiltered: boolean;
  /** How many legs its first packet has completed. */
  readonly reached: number;
  /** `SYN_SENT` until there is a reply. */
  readonly state: 'SYN_SENT' | 'ESTABLISHED' | 'TIME_WAIT' | 'CLOSE';
  /** Whether the client is still waiting for that reply. */
  readonly isDialling: boolean;
  /** The host's PID of the client, if it's known. */
  readonly pid: number | undefined;
  /** The client's end and the server's, once it's established, and the index of the one that closed it. */
  readonly ends: readonly Connection[];
  readonly closer: number;
  /** The lab's time of its last packet. */
  readonly used: Micros;
  /** How long its load balancer remembers it without a packet. Infinity if it passes none. */
  readonly timeout: Micros;
  /** The time left until its load balancer forgets it; negative once that has happened. */
  readonly expiry: Micros;
}

/** Packets that are sent together. */
export interface Burst {
  /** TCP's flags in tcpdump's notation, or the kind of an ICMP echo. */
  readonly flags: string;
  readonly packets: number;
  /** The bytes of data in all of them, and the most in one. */
  readonly size: number;
  readonly segment: number;
  /** Counted from the start of the connection. */
  readonly sequence: number;
  readonly acknowledged: number;
  readonly message: unknown;
}

export interface Frame {
  readonly protocol: Protocol;
  readonly header: Header;
  /** The interfaces whose MAC addresses it has. */
  readonly from: Device;
  readonly to: Device;
  /** The number of routers that it has passed. */
  readonly hops: number;
}

/** Packets at an interface, as a capture sees them. */
export interface Sighting extends Frame {
  /** The lab's time, which can be a round trip earlier or later than the report. */
  readonly at: Micros;
  readonly device: Device;
  /** `P`: it's passing through on its way to another interface. */
  readonly direction: 'In' | 'Out' | 'P';
  readonly burst: Burst;
  /** The MTU of the interface where they started. */
  readonly mtu: number;
  /** The frame inside a tunnel's packet. */
  readonly inner: (Frame & { readonly tunnel: Tunnel; readonly isCorrupt: boolean }) | undefined;
}

/** An ICMP echo request, with the bytes of its data. */
export interface Echo {
  readonly size: number;
  readonly sequence: number;
  readonly id: number;
}

/** `deny` drops a packet silently. After `reject` a client finds the port closed, after `prohibit` the host unreachable. */
export type FirewallVerdict = 'allow' | 'deny' | 'reject' | 'prohibit';

/** A network namespace: a machine's own, or that of a container on it. */
export interface Netns extends Plug {
  readonly clock: Clock;
  /** The name of its machine, and whether that has power. */
  readonly machine: string;
  readonly machineUp: boolean;
  /** Whether its container has been removed, and listeners for that moment. */
  readonly closed: boolean;
  readonly closing: Signal<void>;
  /** The machine's own namespace, and the others on it. */
  readonly root: Netns;
  readonly inner: ReadonlySet<Netns>;
  /** Its file name in /run/docker/netns. */
  key: string | undefined;
  readonly card: Card;
  /** The datagrams since the last boot. Those that arrive count as exactly one of the last three. */
  readonly udp: Readonly<Record<'sent' | 'received' | 'unknownPort' | 'corrupt', Counter>>;
  readonly netfilter: Netfilter;
  balancer: LoadBalancer | undefined;
  /** Seconds for which IPVS remembers an idle TCP connection, a half-closed one, and UDP. */
  readonly balancerTimeouts: [number, number, number];
  /** The kernel parameters that were changed in it. */
  readonly sysctls: Map<string, string>;
  readonly devices: ReadonlyMap<string, Device>;
  addDevice: (settings: DeviceSettings) => Device;
  /** Removes an interface, with the other end of its pair. */
  removeDevice: (name: string) => void;
  /** The interface through which packets to an address leave. */
  deviceTo: (address: string) => Device;
  /** Whether an address belongs to one of its interfaces. */
  owns: (address: string) => boolean;
  /** Brings counters and rules up to date. Tools call this before they read or change any. */
  catchUp: () => void;
  /** Applies changes of its rules, interfaces or parameters, to open connections too. */
  announceChange: () => void;
  /** Reports the packets at its interfaces. */
  capture: (tap: (sighting: Sighting) => void) => Cancel;
  readonly taps: readonly ((sighting: Sighting) => void)[];
  /** The open and the most recent flows that pass through it. */
  readonly flows: readonly Flow[];
  /** By port: the host's PID of the process that listens, if it's known. */
  readonly owners: ReadonlyMap<number, number | undefined>;
  /** Ports with a listener. */
  readonly listening: readonly number[];
  /** UDP ports with a listener. */
  readonly listeningUdp: Set<number>;
  /** The routing table. That of a machine first contains the other machines; creating networks extends it. */
  route: Route;
  /**
   * Listens on a port as a proxy. `next` is called once for each, with its source and the address dialled. Throws NetError
   * when the port is taken.
   */
  forward: (port: number, next: (source: string, address: string) => RouteStep) => Cancel;
  /**
   * One ICMP echo: its round-trip time (µs) and TTL; undefined, at once, when it was lost. Throws NetError for errors that
   * the kernel finds itself.
   */
  ping: (
    address: string,
    echo?: Echo,
    onFlow?: DialOptions['onFlow'],
  ) => Co<{ readonly time: Micros; readonly ttl: number } | undefined>;
  /**
   * Sends a datagram. Returns true if the answer says that the port has no listener. A port that accepts the datagram
   * is as silent as a cut link.
   */
  refusesUdp: (address: string, port: number) => Co<boolean>;
  /** A new namespace on this machine. */
  namespace: (name: string) => Netns;
  /** A container network by its ID; the same object on every machine. */
  segment: (id: string) => Segment;
  /** Reports a program's request and its outcome to the lab. */
  report: (exchanged: Exchange) => void;
  /** Reports an attempt that has ended. */
  reportAttempt: (attempt: Attempt) => void;
  /** Removes a container's namespace, with all of its connections. */
  close: () => void;
}

/** A service that a station is a backend of. */
export interface Balanced {
  readonly id: string;
  readonly name: string;
  /** Undefined: the name resolves to the stations themselves (DNS round robin). */
  readonly vip: string | undefined;
  readonly aliases: readonly string[];
  /** Routing mesh: port on every node → port of the station. */
  readonly published: ReadonlyMap<number, number>;
  /** All of the station's ports in the routing mesh, whatever their protocol, as a text to compare. */
  readonly ports: string;
}

/** A namespace connected to a network. */
export interface Station {
  /** The ID of its endpoint. */
  readonly id: string;
  readonly plug: Netns;
  readonly address: string;
  /** Names that resolve to it alone. */
  readonly names: readonly string[];
  readonly service: Balanced | undefined;
}

/** A machine that uses a network, and so gets the news about it. */
export interface Peer {
  /** What the others call it. */
  readonly name: string;
  readonly machine: string;
  readonly address: string;
}

/** One container network, and what the machines know of the stations on it. Every question is asked for one machine. */
export interface Segment {
  /** A station joined or left; undefined: machines lost or regained sight of others. */
  readonly changed: Signal<Station | undefined>;
  /** Grows whenever an answer below might change. */
  readonly revision: number;
  /** The interfaces of the machines' load balancers, by machine. */
  readonly balancers: Map<string, Device>;
  /** The result of `peers` may have changed. */
  readonly peersChanged: Signal<void>;
  /** A machine begins to use the network. */
  enlist: (peer: Peer) => void;
  /** It uses it no longer. */
  resign: (machine: string) => void;
  /** All machines that use the network, as one of them sees it. */
  peers: (machine: string) => Peer[];
  /** Connects a station, or changes its names. */
  join: (station: Station) => void;
  /** Disconnects it. The other machines are not told if its machine lost its power. */
  leave: (station: Station) => void;
  /** The station at an address, as a machine sees it. */
  at: (machine: string, address: string) => Station | undefined;
  /** All stations that a machine sees. */
  seen: (machine: string) => Station[];
  /** The backends of each virtual address. */
  virtual: (machine: string) => Map<string, Station[]>;
  /** The addresses of a name: a service or its alias, `tasks.NAME`, a single station. */
  resolve: (machine: string, name: string) => string[];
}

/** What a proxy did with one request. */
export interface ProxyDecision {
  readonly at: Micros;
  /** The request's host name and path, after `https://` if it came over TLS. */
  readonly asked: string;
  /** The ID of the rule that matched. */
  readonly rule: string | undefined;
  readonly server: string | undefined;
  /** Whether that server answered, with whatever status. */
  readonly isDelivered: boolean;
  readonly status: number;
}

/** What a coroutine works for. */
export interface Cause {
  /** The command line that started it, directly or through SSH or an engine. */
  readonly command?: { readonly key: string; isRunning: boolean } | undefined;
  /** The request that it's handling. */
  readonly request?: RequestTag;
}

/** A request's identity. Its client and its server hold the same object, so it can be a map's key. */
export interface RequestTag {
  /** The request that its client was handling when it made this one. */
  readonly parent: RequestTag | undefined;
  /** The key of the running command that made it, unless it has a parent. */
  readonly sentBy: string | undefined;
  /** Its position among all exchanges, from 0, once it has been reported as one. */
  id?: number;
  /** The latest exchange whose parent it is, and the latest of those that failed. */
  lastChild?: Exchange;
  failedChild?: Exchange;
  /** If its server is a reverse proxy: what that did with it. */
  decision?: ProxyDecision;
}

/** A program's request over the network and its outcome. */
export interface Exchange {
  /** Absent for the polling of Prometheus and of connection pools, which works for no command or request. */
  readonly tag?: RequestTag;
  readonly at: Micros;
  /** The client's namespace. */
  readonly from: string;
  /** The server's name or address as the program gave it. */
  readonly to: string;
  readonly port: number;
  /** Undefined if the request was answered. */
  readonly fault: NetFault | undefined;
  /** The HTTP status. */
  readonly status: number | undefined;
  /** The first line of an HTTP answer, see `opening`. */
  readonly answer: string | undefined;
  /** The path and query of the page, if the browser pane asked for it. */
  readonly page?: string;
  /** The server's namespace. */
  readonly server: string | undefined;
  readonly path: readonly string[];
}

/** A program's use of the network. Unlike an exchange, it's also reported if the program gave up. */
export interface Attempt {
  readonly tag: RequestTag;
  /** Only HTTP counts as a request. */
  readonly kind: 'request' | 'connection' | 'ping' | 'lookup';
  readonly began: Micros;
  readonly from: Netns;
  /** The ID of the program's space, and the host's PID of its oldest ancestor. The browser has neither. */
  readonly program?: { readonly space: string; readonly ancestor: number };
  /** The name or address as the program gave it. */
  readonly to: string;
  readonly port: number;
  /** The addresses that a lookup found. */
  found?: readonly string[];
  flow?: Flow | undefined;
  /** Undefined if the program gave up. */
  outcome?: 'answered' | NetFault;
  status?: number;
}

/** The state of a link. */
export interface Link {
  cut: boolean;
  /** One way, microseconds. */
  latency: number;
  /** The share of packets that get lost, 0 to 1; senders retransmit them after growing pauses. */
  loss: number;
  /** Bytes of the largest packet that it carries, where the machines at its ends expect more (1,500). */
  mtu?: number;
}

/** One direction of a link, by host names. */
export interface Lane extends Link {
  readonly from: string;
  readonly to: string;
}
