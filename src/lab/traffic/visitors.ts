import { run, second, type Co, type Micros, type Routine } from '../../emulator/sim/index.ts';
import { isUnplugged } from './browse.ts';
import type { Cluster } from '../cluster.ts';
import type { Customers } from './customers.ts';
import { LoadGenerator } from './load-generator.ts';
import type { Input } from '../port.ts';
import { rethrow, SiteClient } from './site-client.ts';
import type { VisitorsView, VisitView } from '../view/view.ts';
import { visitorPatience, visitsEvery } from '../view/visits.ts';
import { stopsOf } from './visit-stops.ts';
import type { LabEvent } from '../trace-events.ts';

type VisitorsInput = Extract<Input, { type: 'visitors' }>;

/** Visitors rest after this long without an input. Otherwise a tab that was left open would be slow to replay. */
const restAfter: Micros = 600 * second;
/** Old visits are dropped in blocks, so that most changes of the list are one new item. */
const kept = { least: 60, most: 120 };

/** The visitors that one input has started. */
interface Crowd {
  readonly client: SiteClient;
  /** The only hosts that they know; undefined if they come through a load balancer. */
  readonly hosts: readonly string[] | undefined;
  readonly customers: Customers | undefined;
  readonly load: LoadGenerator;
  view: VisitorsView;
}

/** Simulated users of a published port. The view shows each of their requests, with the way that it took. */
export class Visitors {
  readonly #cluster: Cluster;
  #crowd: Crowd | undefined;
  /** Undefined while nobody is arriving. */
  #arrivals: Routine | undefined;
  #lastInput: Micros = 0;
  #count = 0;

  constructor(cluster: Cluster) {
    this.#cluster = cluster;
  }

  /** The same object until something changes. */
  get view(): VisitorsView | undefined {
    return this.#crowd?.view;
  }

  /** Replaces the visitors with those that the input describes, or with none. */
  send({ port, hosts, domain, caFile }: VisitorsInput, customers?: Customers): void {
    const { machines } = this.#cluster;
    const [firstHost = ''] = machines.keys();
    this.#arrivals?.kill();
    this.#arrivals = this.#crowd = undefined;
    if (port === undefined) return;
    const trusted = caFile === undefined ? undefined : { host: firstHost, path: caFile };
    const crowd: Crowd = {
      client: new SiteClient(this.#cluster, { port, domain, caFile: trusted }),
      hosts: hosts?.filter((name) => machines.has(name)),
      customers,
      view: { port, state: 'waiting', entries: [], recent: [], failed: 0 },
      load: new LoadGenerator(
        () => this.#chooseEntries(crowd),
        (entry) => entry !== undefined && run(this.#cluster.clock, this.#visit(crowd, entry), rethrow),
      ),
    };
    this.#crowd = crowd;
    this.noteInput();
  }

  /** Call this for every input of the lab: it keeps the visitors coming. */
  noteInput(): void {
    const { clock } = this.#cluster;
    this.#lastInput = clock.now;
    if (this.#crowd) this.#arrivals ??= run(clock, this.#keepArriving(this.#crowd), rethrow);
  }

  *#keepArriving(crowd: Crowd): Co<void> {
    const { clock } = this.#cluster;
    yield* crowd.load.sendWhile(() => clock.now < this.#lastInput + restAfter, clock, visitsEvery);
    if (crowd.view.state === 'arriving') crowd.view = { ...crowd.view, state: 'resting' };
    this.#arrivals = undefined;
  }

  /**
   * Stands in for a load balancer in front of the cluster, which knows at once where the port is open. While it's open
   * nowhere, visitors keep trying where it was.
   */
  #chooseEntries(crowd: Crowd): readonly string[] {
    const { view, hosts } = crowd;
    const open = [...this.#cluster.machines].flatMap(([name, { host }]) =>
      host.powered && host.plug.listening.includes(view.port) && !isUnplugged(this.#cluster, name) ? name : [],
    );
    if (open.length === 0 && view.state === 'waiting') return [];
    const entries = hosts ?? (open.length > 0 ? open : view.entries);
    if (view.state !== 'arriving' || entries.join() !== view.entries.join())
      crowd.view = { ...view, state: 'arriving', entries };
    return entries;
  }

  *#visit(crowd: Crowd, entry: string): Co<void> {
    const { clock, machines } = this.#cluster;
    clock.trace?.begin<LabEvent>({ kind: 'visit' });
    const { client, customers } = crowd;
    const { address } = machines.get(entry)!.host;
    const reply = yield* client.get(address, visitorPatience);
    let [stops, failure] = [stopsOf(this.#cluster, reply), reply.failure];
    const failed = customers && (yield* customers.shop(reply, client, address, visitorPatience));
    // An order is a request of its own, and may fail at another task than the one that served the front page.
    if (failed) [stops, failure] = [stopsOf(this.#cluster, failed), failed.failure];
    const visit: VisitView = { id: this.#count++, at: clock.now, entry, stops, ...(failure && { failure }) };
    if (failure) clock.trace?.record<LabEvent>({ kind: 'visited', about: 'visitors', failure, visitId: visit.id });
    const { recent } = crowd.view;
    const earlier = recent.length < kept.most ? recent : recent.slice(1 - kept.least);
    crowd.view = { ...crowd.view, recent: [...earlier, visit], failed: crowd.view.failed + (failure ? 1 : 0) };
  }
}
