import { exchange, HELLO, NetError, type Connection, type HttpResponse } from '../emulator/net/index.ts';
import { run, second, sleep, within, type Co, type Micros } from '../emulator/sim/index.ts';
import { doubtAbout, nameFor, readCertificates, type Certificate } from '../emulator/text/certificate.ts';
import { browserOf } from './browse.ts';
import type { Cluster } from './cluster.ts';
import type { Input } from './port.ts';
import type { TrafficFailure, TrafficPeriod, TrafficView } from './view.ts';

type TrafficInput = Extract<Input, { type: 'traffic' }>;

const requestEvery: Micros = second / 2;
/** A user gives up on a request after this long. */
const patience: Micros = 5 * second;
const periodLength: Micros = 5 * second;
/** Old periods are dropped in blocks, so that most changes of the list are one new item. */
const keptPeriods = { least: 1440, most: 2160 };

/**
 * Simulated users, who request the front page of a site from each of its hosts in turn. They're outside the cluster, like
 * the browser pane, and never stop. Their requests are counted in the view's `traffic`, and not listed in its `requests`.
 */
export class Traffic {
  readonly #cluster: Cluster;
  readonly #site: TrafficInput;
  /** The certificate authorities that the users trust; undefined if they speak plain HTTP. */
  readonly #authorities: readonly Certificate[] | undefined;
  /** The certificates that a server last presented, and their text. Parsing them for each request would be slow. */
  #presented = { text: '', chain: [] as readonly Certificate[] };
  #view: TrafficView;
  #period: TrafficPeriod;

  constructor(cluster: Cluster, site: TrafficInput) {
    const { clock } = cluster;
    this.#cluster = cluster;
    this.#site = site;
    this.#authorities = authoritiesOf(cluster, site);
    this.#view = { since: clock.now, periods: [] };
    this.#period = { from: clock.now, requests: 0, failed: 0 };
    run(clock, this.#keepRequesting(), rethrow);
  }

  /** The same object until something changes. */
  get view(): TrafficView {
    return this.#view;
  }

  *#keepRequesting(): Co<void> {
    const { clock, machines } = this.#cluster;
    const addresses = this.#site.hosts.flatMap((name) => machines.get(name)?.host.address ?? []);
    while (addresses.length > 0)
      for (const address of addresses) {
        if (clock.now >= this.#period.from + periodLength) this.#endPeriod();
        run(clock, this.#visit(address), rethrow);
        yield* sleep(clock, requestEvery);
      }
  }

  #endPeriod(): void {
    const { periods } = this.#view;
    const kept = periods.length < keptPeriods.most ? periods : periods.slice(-keptPeriods.least);
    this.#view = { ...this.#view, periods: [...kept, this.#period] };
    this.#period = { from: this.#cluster.clock.now, requests: 0, failed: 0 };
  }

  *#visit(address: string): Co<void> {
    const { clock } = this.#cluster;
    const kind = yield* within(clock, this.#request(address), patience, (): TrafficFailure => 'timed out');
    const { from, requests, failed } = this.#period;
    this.#period = { from, requests: requests + 1, failed: failed + (kind ? 1 : 0) };
    if (!kind) return;
    const url = `${this.#authorities ? 'https' : 'http'}://${address}:${this.#site.port}/`;
    this.#view = { ...this.#view, lastFailure: { at: clock.now, kind, url } };
  }

  /** Returns how the request failed; undefined if it didn't. */
  *#request(address: string): Co<TrafficFailure | undefined> {
    const { port, expect } = this.#site;
    const host = port === (this.#authorities ? 443 : 80) ? address : `${address}:${port}`;
    const request = { method: 'GET', target: '/', headers: { host, 'user-agent': 'Mozilla/5.0', accept: '*/*' } };
    const { clock } = this.#cluster;
    try {
      const connection = yield* browserOf(this.#cluster).dial(address, port);
      if (!this.#authorities) return failureOf(yield* exchange(clock, connection, request), expect);
      if (yield* this.#handshake(connection, address, this.#authorities))
        return failureOf(yield* exchange(clock, connection, { ...request, tls: address }), expect);
      connection.close();
      return 'certificate';
    } catch (error) {
      if (!(error instanceof NetError)) throw error;
      return /refused|reset/.test(error.fault) ? 'refused' : 'timed out';
    }
  }

  /** Returns whether a browser would accept the server's certificate. Unlike curl, browsers ignore its common name. */
  *#handshake(connection: Connection, address: string, authorities: readonly Certificate[]): Co<boolean> {
    const { clock } = this.#cluster;
    const hello = { method: HELLO, target: '', headers: {}, tls: address };
    const { certificate: text = '' } = yield* exchange(clock, connection, hello, true);
    if (text !== this.#presented.text) this.#presented = { text, chain: readCertificates(text) };
    const { chain } = this.#presented;
    const [own] = chain;
    return own !== undefined && nameFor(own, address) !== undefined && !doubtAbout(chain, authorities, clock.now);
  }
}

function authoritiesOf(
  { machines }: Cluster,
  { hosts: [first = ''], caFile }: TrafficInput,
): Certificate[] | undefined {
  if (caFile === undefined) return undefined;
  const files = machines.get(first)?.host.root.files;
  return files?.exists(caFile) && files.stat(caFile).kind === 'file' ? readCertificates(files.readFile(caFile)) : [];
}

function failureOf({ status, body, stream }: HttpResponse, expect: string): TrafficFailure | undefined {
  stream?.cancel();
  if (status >= 400) return 'error';
  return typeof body === 'string' && body.includes(expect) ? undefined : 'wrong page';
}

function rethrow(outcome: { readonly ok: boolean; readonly error?: unknown }): void {
  if (!outcome.ok) throw outcome.error;
}
