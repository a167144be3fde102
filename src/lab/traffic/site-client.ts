import {
  exchange,
  HELLO,
  NetError,
  newTag,
  type Connection,
  type HttpResponse,
  type RequestTag,
} from '../../emulator/net/index.ts';
import { within, type Co, type Micros } from '../../emulator/sim/index.ts';
import { doubtAbout, nameFor, readCertificates, type Certificate } from '../../emulator/text/certificate.ts';
import { asCall, browserOf } from './browse.ts';
import type { Cluster } from '../cluster.ts';
import type { TrafficFailure } from '../view/view.ts';
import type { LabEvent } from '../trace-events.ts';

/** The site whose front page simulated users request. */
export interface Site {
  readonly port: number;
  /** The name that they ask for. By default, the address that they connect to. */
  readonly domain?: string | undefined;
  /** Makes them speak HTTPS, and trust the certificate authorities that this file lists when the client is created. */
  readonly caFile?: { readonly host: string; readonly path: string } | undefined;
}

/** A path to request. With a body, the request is a POST. */
export interface Page {
  readonly target: string;
  readonly body?: string;
}

/** What became of a request. */
export interface Reply {
  readonly tag: RequestTag;
  failure?: TrafficFailure;
  response?: HttpResponse;
  /** As far as the request got: see `Connection.path`. */
  path: readonly string[];
  /** The ID of the container that accepted the connection. */
  server?: string;
}

export type FailedReply = Reply & { readonly failure: TrafficFailure };

/** How a request failed, if it did, for someone who expects a text in the page. */
export const failureOf = ({ failure, response }: Reply, expected: string): TrafficFailure | undefined =>
  failure ?? (typeof response?.body === 'string' && response.body.includes(expected) ? undefined : 'wrong page');

/** The browser of simulated users. Like the browser pane, it's outside the cluster, but the view doesn't list its requests. */
export class SiteClient {
  readonly #cluster: Cluster;
  readonly #site: Site;
  /** Undefined for plain HTTP. */
  readonly #authorities: readonly Certificate[] | undefined;
  /** The certificates that a server last presented, and their text. Parsing them for each request would be slow. */
  #presented = { text: '', chain: [] as readonly Certificate[] };

  constructor(cluster: Cluster, site: Site) {
    this.#cluster = cluster;
    this.#site = site;
    this.#authorities = site.caFile && certificatesIn(cluster, site.caFile);
  }

  /** Requests a page from an address, and gives up after `patience`. */
  *get(address: string, patience: Micros, page: Page = { target: '/' }): Co<Reply> {
    const reply: Reply = { tag: newTag(this.#cluster.clock), path: [] };
    const request = asCall(this.#cluster, address, this.#site.port, this.#request(address, page, reply));
    const failure = yield* within(this.#cluster.clock, request, patience, (): TrafficFailure => 'timed out');
    return failure ? { ...reply, failure } : reply;
  }

  /** Returns how the request failed, if it did. It fills in `reply` as it goes, since it may be cut short. */
  *#request(address: string, page: Page, reply: Reply): Co<TrafficFailure | undefined> {
    const { clock } = this.#cluster;
    const { port, domain: name = address } = this.#site;
    const authorities = this.#authorities;
    const host = port === (authorities ? 443 : 80) ? name : `${name}:${port}`;
    const method = page.body === undefined ? 'GET' : 'POST';
    const request = { method, ...page, headers: { host, 'user-agent': 'Mozilla/5.0', accept: '*/*' } };
    try {
      const connection = yield* browserOf(this.#cluster).dial(address, port, { onPath: (path) => (reply.path = path) });
      reply.server = connection.server;
      if (authorities && !(yield* this.#handshake(connection, name, authorities))) {
        connection.close();
        return 'certificate';
      }
      const sent = authorities ? { ...request, tls: name } : request;
      reply.response = yield* exchange(clock, connection, sent, false, reply.tag);
      reply.response.stream?.cancel();
      return reply.response.status >= 400 ? 'error' : undefined;
    } catch (error) {
      if (!(error instanceof NetError)) throw error;
      return /refused|reset/.test(error.fault) ? 'refused' : 'timed out';
    }
  }

  /** Returns whether a browser would accept the server's certificate. Unlike curl, browsers ignore its common name. */
  *#handshake(connection: Connection, name: string, authorities: readonly Certificate[]): Co<boolean> {
    const { clock } = this.#cluster;
    const hello = { method: HELLO, target: '', headers: {}, tls: name };
    const { certificate: text = '' } = yield* exchange(clock, connection, hello, true);
    if (text !== this.#presented.text) this.#presented = { text, chain: readCertificates(text) };
    const { chain } = this.#presented;
    const [own] = chain;
    const reason = own && nameFor(own, name) !== undefined ? doubtAbout(chain, authorities, clock.now) : 'wrong name';
    if (reason) clock.trace?.record<LabEvent>({ kind: 'untrusted', reason });
    return !reason;
  }
}

function certificatesIn({ machines }: Cluster, { host, path }: NonNullable<Site['caFile']>): Certificate[] {
  const files = machines.get(host)?.host.root.files;
  return files?.exists(path) && files.stat(path).kind === 'file' ? readCertificates(files.readFile(path)) : [];
}

/** For the routines of simulated users, in which an error can only be a bug. */
export function rethrow(outcome: { readonly ok: boolean; readonly error?: unknown }): void {
  if (!outcome.ok) throw outcome.error;
}
