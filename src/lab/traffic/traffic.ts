import { run, second, type Co, type Micros } from '../../emulator/sim/index.ts';
import type { Cluster } from '../cluster.ts';
import { LoadGenerator } from './load-generator.ts';
import { Ledger } from './stored-records.ts';
import type { Input } from '../port.ts';
import { failureOf, rethrow, SiteClient } from './site-client.ts';
import type { TrafficFailure, TrafficPeriod, TrafficView } from '../view/view.ts';
import type { LabEvent } from '../trace-events.ts';

type TrafficInput = Extract<Input, { type: 'traffic' }>;

const requestEvery: Micros = second / 2;
/** A user gives up on a request after this long. */
const patience: Micros = 5 * second;
const periodLength: Micros = 5 * second;
/** Old periods are dropped in blocks, so that most changes of the list are one new item. */
const keptPeriods = { least: 1440, most: 2160 };

/**
 * Simulated users who measure a site's availability for hours. They request its front page from each of its hosts in
 * turn, and never stop. Unlike `Visitors`, they're only counted, so the view changes far less often.
 */
export class Traffic {
  readonly #cluster: Cluster;
  readonly #site: TrafficInput;
  readonly #client: SiteClient;
  readonly #ledger: Ledger | undefined;
  #view: TrafficView;
  #period: TrafficPeriod;

  constructor(cluster: Cluster, site: TrafficInput) {
    const { clock, machines } = cluster;
    this.#cluster = cluster;
    this.#site = site;
    const caFile = site.caFile === undefined ? undefined : { host: site.hosts[0] ?? '', path: site.caFile };
    this.#client = new SiteClient(cluster, { port: site.port, caFile });
    this.#ledger = site.records === undefined ? undefined : new Ledger(clock, site.records);
    this.#view = { since: clock.now, periods: [] };
    this.#period = { from: clock.now, requests: 0, failed: 0 };
    const addresses = site.hosts.flatMap((name) => machines.get(name)?.host.address ?? []);
    const load = new LoadGenerator(
      () => addresses,
      (address) => {
        if (clock.now >= this.#period.from + periodLength) this.#endPeriod();
        run(clock, this.#visit(address!), rethrow);
      },
    );
    const hasHosts = (): boolean => addresses.length > 0;
    run(clock, load.sendWhile(hasHosts, clock, requestEvery), rethrow);
  }

  /** The same object until something changes. */
  get view(): TrafficView {
    return this.#view;
  }

  /** A moment soon after `time`, just before a request is due, when a healthy site has answered all earlier ones. */
  lullAfter(time: Micros): Micros {
    return time - ((time - this.#view.since) % requestEvery) + requestEvery - 1;
  }

  #endPeriod(): void {
    const { periods } = this.#view;
    const kept = periods.length < keptPeriods.most ? periods : periods.slice(-keptPeriods.least);
    // Periods follow each other without a gap, so they start over after the lab has skipped time.
    const hasGap = this.#cluster.clock.now > this.#period.from + periodLength;
    this.#view = { ...this.#view, periods: hasGap ? [] : [...kept, this.#period] };
    this.#period = { from: this.#cluster.clock.now, requests: 0, failed: 0 };
  }

  *#visit(address: string): Co<void> {
    const { clock } = this.#cluster;
    const { port, expect, caFile, records } = this.#site;
    clock.trace?.begin<LabEvent>({ kind: 'visit' });
    const ledger = this.#ledger?.takeTurn() ? this.#ledger : undefined;
    const onFrontPage = failureOf(yield* this.#client.get(address, patience), expect);
    const kind = onFrontPage ?? (ledger && (yield* this.#store(ledger, address)));
    const { from, requests, failed } = this.#period;
    this.#period = { from, requests: requests + 1, failed: failed + (kind ? 1 : 0) };
    if (!kind) return;
    clock.trace?.record<LabEvent>({ kind: 'visited', about: 'traffic', failure: kind });
    const url = `${caFile === undefined ? 'http' : 'https'}://${address}:${port}${onFrontPage ? '/' : records}`;
    this.#view = { ...this.#view, lastFailure: { at: clock.now, kind, url } };
  }

  /** Returns how it failed, if it did. */
  *#store(ledger: Ledger, address: string): Co<TrafficFailure | undefined> {
    const audit = yield* ledger.storeAndRead(this.#client, address, patience);
    if ('failure' in audit) return audit.failure;
    const { lost, duplicates, isPlausible } = audit;
    const { lost: before, duplicates: duplicatesBefore = 0, ...rest } = this.#view;
    if (lost?.count !== before?.count || lost?.oldest !== before?.oldest || duplicates !== duplicatesBefore)
      this.#view = { ...rest, ...(lost && { lost }), ...(duplicates > 0 && { duplicates }) };
    return isPlausible ? undefined : 'wrong page';
  }
}
