import type { Blocker, Flow, Netns } from './types.ts';

export type NetEvent =
  /** An activity: a program's request, from looking up the name to the response. */
  | { readonly kind: 'call'; readonly from: Netns; readonly to: string; readonly port: number }
  | {
      readonly kind: 'lookup';
      readonly from: Netns;
      readonly name: string;
      readonly found: readonly string[];
      readonly source: 'hosts' | 'dns';
    }
  /** A connection is opened or used again. */
  | { readonly kind: 'flow'; readonly flow: Flow; readonly from: Netns; readonly address: string }
  | { readonly kind: 'response'; readonly status: number; readonly text: string | undefined }
  /** None of Traefik's routers matches a request. */
  | { readonly kind: 'unrouted'; readonly url: string }
  | { readonly kind: 'drop'; readonly blocker: Blocker }
  | {
      readonly kind: 'closed-port';
      readonly server: Netns;
      readonly port: number;
      readonly listening: readonly number[];
    }
  /** A load balancer had forgotten an idle connection of this namespace. Both spans are in microseconds. */
  | { readonly kind: 'expired'; readonly about: string; readonly idle: number; readonly timeout: number };
