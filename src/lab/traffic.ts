import { exchange, NetError, type HttpResponse } from '../emulator/net/index.ts';
import { run, second, sleep, within, type Co, type Micros } from '../emulator/sim/index.ts';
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
  #view: TrafficView;
  #period: TrafficPeriod;

  constructor(cluster: Cluster, site: TrafficInput) {
    const { clock } = cluster;
    this.#cluster = cluster;
    this.#site = site;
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
    this.#view = { ...this.#view, lastFailure: { at: clock.now, kind, url: `http://${address}:${this.#site.port}/` } };
  }

  /** Returns how the request failed; undefined if it didn't. */
  *#request(address: string): Co<TrafficFailure | undefined> {
    const { port, expect } = this.#site;
    const headers = { host: port === 80 ? address : `${address}:${port}`, 'user-agent': 'Mozilla/5.0', accept: '*/*' };
    try {
      const connection = yield* browserOf(this.#cluster).dial(address, port);
      return failureOf(
        yield* exchange(this.#cluster.clock, connection, { method: 'GET', target: '/', headers }),
        expect,
      );
    } catch (error) {
      if (!(error instanceof NetError)) throw error;
      return /refused|reset/.test(error.fault) ? 'refused' : 'timed out';
    }
  }
}

function failureOf({ status, body, stream }: HttpResponse, expect: string): TrafficFailure | undefined {
  stream?.cancel();
  if (status >= 400) return 'error';
  return typeof body === 'string' && body.includes(expect) ? undefined : 'wrong page';
}

function rethrow(outcome: { readonly ok: boolean; readonly error?: unknown }): void {
  if (!outcome.ok) throw outcome.error;
}
