/*
 * The parts of a service worker's global scope that we use. TypeScript's own declarations of them cannot be combined
 * with those of the DOM, which the rest of the project needs.
 */

export interface ExtendableEvent extends Event {
  waitUntil: (work: Promise<unknown>) => void;
}

export interface FetchEvent extends ExtendableEvent {
  /** The page or worker that makes the request. */
  readonly clientId: string;
  /** The page that a navigation creates. */
  readonly resultingClientId?: string;
}

export interface PageMessageEvent<Data> extends ExtendableEvent {
  readonly data: Data;
  readonly source: { readonly id: string; readonly url: string };
  readonly ports: readonly MessagePort[];
}

export interface WorkerScope<Message> {
  readonly registration: { readonly scope: string };
  readonly clients: { get: (id: string) => Promise<{ postMessage: (message: string) => void } | undefined> };
  skipWaiting: () => Promise<void>;
  addEventListener: ((type: 'install', listener: () => void) => void) &
    ((type: 'message', listener: (event: PageMessageEvent<Message>) => void) => void);
}
