import type { Attempt, ProxyDecision } from '../../emulator/net/index.ts';
import type { Micros } from '../../emulator/sim/index.ts';

/** A container as it was at the time, since it may be gone by now. */
export interface Party {
  readonly id: string;
  readonly host: string;
  /** `web.1`, a global service's name, or a standalone container's. */
  readonly name: string;
  readonly serviceId: string | undefined;
  /** Its addresses, by the names of their networks. */
  readonly networks: Readonly<Record<string, string>>;
}

/** Why an attempt got no answer. */
export type Obstacle =
  | { readonly is: 'unknown name' | 'no route' | 'no task' | 'gone' | 'silent' | 'reset' }
  | { readonly is: 'closed'; readonly port: number; readonly listening: readonly number[] }
  /** `port` is what a rule would name: `4789/udp` or `esp`. */
  | { readonly is: 'firewall'; readonly host: string; readonly port: string }
  | { readonly is: 'off' | 'cut' | 'lossy' | 'checksum' | 'forwarding'; readonly host: string }
  | { readonly is: 'mtu'; readonly mtu: number };

/** The places on a journey, in order. `departure` and `arrival` are the two ends of a tunnel, and `link` is between them. */
export type Place = 'client' | 'entry' | 'balancer' | 'departure' | 'link' | 'arrival' | 'target';

export interface Stop {
  readonly place: Place;
  readonly obstacle: Obstacle;
  /** Whether it was the answer that got lost. */
  readonly isReply?: boolean;
}

/** The way that one request, ping or lookup took, as plain data. */
export interface Journey extends Pick<Attempt, 'kind' | 'began' | 'to' | 'port'> {
  readonly id: number;
  /** The `id` of its entry in the view's `requests`, if it has one. */
  readonly requestId: number | undefined;
  /** The command that sent it: see `commandKey`. */
  readonly sentBy?: string | undefined;
  /** When it ended. */
  readonly at: Micros;
  /** What started the program. `run` is a standalone container's own command, and `app` a task's or a health check. */
  readonly origin: 'browser' | 'host' | 'exec' | 'run' | 'app';
  /** The client's machine, and its container unless it used that machine's own network. */
  readonly host: string;
  readonly client: Party | undefined;
  /** All that a lookup found, or the one that was dialed. */
  readonly addresses: readonly string[];
  /** The host whose own address was dialed. */
  readonly entry: string | undefined;
  /** The load balancer of a virtual IP or of the routing mesh, with the containers that it chose from. */
  readonly balancer: { readonly host: string; readonly candidates: readonly Party[] } | undefined;
  readonly tunnel: { readonly from: string; readonly to: string; readonly isEncrypted: boolean } | undefined;
  readonly target: Party | undefined;
  /**
   * The source address that the client sent from, and the one that the target saw. They differ after a load balancer or
   * NAT. Undefined if it reached no target.
   */
  readonly sender: { readonly own: string; readonly seen: string } | undefined;
  /** The network on which the target was addressed. */
  readonly network: string | undefined;
  readonly status: number | undefined;
  readonly stop: Stop | undefined;
  /** If the target is a reverse proxy: what it did with the request. */
  readonly decision: ProxyDecision | undefined;
  /** If the target answered with an error: the last failed request that it made to answer this one. */
  readonly onward?: Journey | undefined;
}
