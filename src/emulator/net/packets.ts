import type { Micros } from '../sim/index.ts';
import type { Device, Tunnel } from './device.ts';
import type { Header, Protocol } from './rule.ts';
import type { Connection, Hop, Lane, Netns } from './types.ts';

/* Packets and the paths that they take, as connection tracking and captures see them. */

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

/** A connection, ping or datagram, as the kernels on its way track it. */
export interface Flow {
  readonly protocol: Protocol;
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
