import { run, second, sleep, type Co, type Micros } from '../../emulator/sim/index.ts';
import type { Cluster } from '../cluster.ts';
import type { Input } from '../port.ts';
import { execute } from '../run/exec.ts';
import { Customers } from '../traffic/customers.ts';
import { rethrow } from '../traffic/site-client.ts';
import type { Visitors } from '../traffic/visitors.ts';
import { abandonedUpdate } from './abandoned-update.ts';
import { untilBeforeBackup } from './backups.ts';
import { eraseDisk } from './disks.ts';
import { leak } from './leak.ts';
import { tasksOf } from './tasks.ts';
import type { Drill, DrillEvent, DrillView, Mishap } from './types.ts';

/** A site works if it serves everyone for this long, which is enough for an order to reach each of several replicas. */
const proofTime: Micros = 10 * second;
/** How often it gets that chance, before the first event and after the last. */
const chances = { opening: 4, closing: 2 };
/** Shows the site at work before the first event, and makes events fall between two customers. */
const leadIn: Micros = 5.25 * second;
const usualTimeout: Micros = 180 * second;
const retryEvery: Micros = 5 * second;
/** How much is kept of the end of a command's output, and of each line. */
const kept = { lines: 10, characters: 300 };

type Failure = Omit<NonNullable<DrillView['end']>, 'at'>;
type Outcome = Pick<NonNullable<DrillView['failed']>, 'lines' | 'timeout'> & { hasSucceeded: boolean };

/** Carries out a drill in a lab. Its customers take the place of the lab's visitors. */
export class DrillRun {
  readonly #cluster: Cluster;
  readonly #visitors: Visitors;
  readonly #apply: (input: Input) => void;
  #view: DrillView = { customers: 0, noticed: 0, orders: 0, lost: 0 };
  #firstSight: Micros | undefined;
  /** The hosts that `*` and each `@SERVICE` stand for. */
  readonly #hosts = new Map<string, string>();

  /** @param apply gives an input its effect, without adding it to the script */
  constructor(cluster: Cluster, visitors: Visitors, drill: Drill, apply: (input: Input) => void) {
    this.#cluster = cluster;
    this.#visitors = visitors;
    this.#apply = apply;
    if (drill.diagram) this.#update({ diagram: drill.diagram });
    if (drill.focus) this.#update({ focus: drill.focus });
    if (drill.turn !== undefined) {
      this.#hosts.set('*', drill.turn);
      this.#update({ turn: drill.turn });
    }
    run(cluster.clock, this.#carryOut(drill), rethrow);
  }

  /** The same object until something changes. */
  get view(): DrillView {
    return this.#view;
  }

  /**
   * Shortly before the first thing worth seeing: an event that isn't quiet or that fails, a customer who notices,
   * or a missing order. Undefined until the counting has begun.
   */
  get playFrom(): Micros | undefined {
    const { openedAt } = this.#view;
    return openedAt && Math.max(openedAt, (this.#firstSight ?? openedAt) - leadIn);
  }

  #noteSight(at: Micros): void {
    this.#firstSight = Math.min(this.#firstSight ?? at, at);
  }

  #update(change: Partial<DrillView>): void {
    if (!this.#view.end) this.#view = { ...this.#view, ...change };
  }

  *#carryOut(drill: Drill): Co<void> {
    const { clock } = this.#cluster;
    const end = (failure?: Failure): void => this.#update({ end: { at: clock.now, ...failure } });
    const send = (customers: Customers): Customers => {
      this.#visitors.send({ type: 'visitors', port: drill.port }, customers);
      return customers;
    };

    for (const event of drill.before) if (!(yield* this.#stage(event))) return end();
    const failure = yield* this.#lastingFailure(send(new Customers(clock, drill)), chances.opening);
    if (failure) return end(failure);

    const count = ({ tally, lastError: errorPage, storefront }: Customers): void => {
      if (tally.noticed > 0 || tally.lost > 0) this.#noteSight(clock.now);
      this.#update({ ...tally, storefront, ...(errorPage && { errorPage }) });
    };
    const customers = send(new Customers(clock, drill, count));
    this.#update({ openedAt: clock.now, output: undefined });
    // Only now is it known where the design that was deployed has put things.
    const spared = drill.each?.except && this.#hostOf(drill.each.except);
    if (spared && spared === drill.turn) return end();
    yield* sleep(clock, leadIn);
    yield* this.#stageAll(drill.events);
    end(yield* this.#lastingFailure(customers, chances.closing));
  }

  /** Undefined for a service that isn't running. */
  #hostOf(reference: string): string | undefined {
    if (!/^[*@]/.test(reference)) return reference;
    const name = this.#hosts.get(reference) ?? tasksOf(reference.slice(1), this.#cluster)[0]?.machine.host.name;
    if (name !== undefined) this.#hosts.set(reference, name);
    return name;
  }

  /** Stops after the first event that has failed. */
  *#stageAll(events: readonly DrillEvent[]): Co<void> {
    for (const event of events) {
      this.#update({ event: event.title, output: undefined });
      const began = this.#cluster.clock.now;
      const hasSucceeded = yield* this.#stage(event);
      if (!event.quiet || !hasSucceeded) this.#noteSight(began);
      if (!hasSucceeded) return;
    }
  }

  /** Waits until the site works. If it doesn't in time, returns how it fails. */
  *#lastingFailure(customers: Customers, attempts: number): Co<Failure | undefined> {
    for (let i = 0; i < attempts; i++) {
      const before = customers.tally;
      yield* this.#wait(proofTime);
      const after = customers.tally;
      if (after.customers > before.customers && after.noticed === before.noticed) return undefined;
    }
    // Nobody comes to a port that was never open.
    const { lastFailure: failure = 'refused', lastError: error } = customers;
    return { failure, ...(failure === 'error' && error && { error }) };
  }

  /** Returns false if the event has failed. */
  *#stage(event: DrillEvent): Co<boolean> {
    const { title, unmet, run: command, log, within = 0, timeout = usualTimeout, wait = 0 } = event;
    const mishap = yield* this.#strike(event);
    if (mishap) {
      this.#update({ failed: { title, lines: [], mishap } });
      return false;
    }
    if (command !== undefined) {
      const began = this.#cluster.clock.now;
      const { hasSucceeded, ...outcome } = yield* this.#keepTrying(command, within, timeout);
      const abandoned = event.isDeployment && abandonedUpdate(this.#cluster, began);
      if (abandoned) {
        this.#update({ failed: { title, lines: [], mishap: abandoned } });
        return false;
      }
      if (!hasSucceeded) {
        this.#update({ failed: { title, ...outcome, ...(unmet && { unmet }) } });
        return false;
      }
      if (log) this.#update({ log: outcome.lines });
    }
    yield* this.#wait(wait);
    return true;
  }

  /** What an event does to the cluster, apart from its command. */
  *#strike({ power, losesDisk, erasesDisk, beforeBackupOf, leak: leaking }: DrillEvent): Co<Mishap | undefined> {
    const { machines } = this.#cluster;
    const wait = (span: Micros): Co<void> => this.#wait(span);
    if (beforeBackupOf !== undefined) {
      const keeper = this.#hostOf(`@${beforeBackupOf}`);
      yield* untilBeforeBackup(
        [...machines].flatMap(([name, { host }]) => (name === keeper ? [] : host)),
        wait,
      );
    }
    if (power) {
      const host = this.#hostOf(power.host);
      if (host === undefined) return { is: 'notRunning', name: power.host.slice(1) };
      if (host !== power.host) this.#update({ host });
      this.#apply({ type: 'power', host, on: power.on });
      if (losesDisk) this.#update({ lostDisks: [...(this.#view.lostDisks ?? []), host] });
      if (erasesDisk && machines.has(host)) eraseDisk(machines.get(host)!.host);
    }
    if (leaking === undefined) return undefined;
    return yield* leak(leaking, this.#cluster, { wait, show: (output) => this.#update({ output }) });
  }

  /** Returns the outcome of the first attempt that succeeds, or else of the last. */
  *#keepTrying(command: string, span: Micros, timeout: Micros): Co<Outcome> {
    const { clock } = this.#cluster;
    const deadline = clock.now + span;
    for (;;) {
      const outcome = yield* this.#attempt(command, timeout);
      const isRetrying = !outcome.hasSucceeded && clock.now < deadline;
      if (span > 0) this.#update({ output: outcome.lines.at(-1), isRetrying });
      if (!isRetrying) return outcome;
      yield* this.#wait(retryEvery);
    }
  }

  *#attempt(command: string, timeout: Micros): Co<Outcome> {
    const { clock, machines } = this.#cluster;
    const up = [...machines.values()].filter(({ host }) => host.powered);
    const machine = up.find(({ engine }) => engine.running && engine.member.isManager) ?? up[0];
    if (!machine) return { hasSucceeded: false, lines: [] };
    const execution = execute(machine.host, command);
    const deadline = clock.now + timeout;
    while (execution.exit === undefined && clock.now < deadline) yield* this.#wait(second);
    const { exit, stdout, stderr } = execution;
    if (exit === undefined) execution.signal('SIGKILL');
    // A command that waits repeats itself, which would push out whatever came before.
    const distinct = [...new Set((stderr.trim() || stdout.trim()).split('\n').reverse())].reverse();
    const lines = distinct.slice(-kept.lines).map((line) => line.slice(0, kept.characters));
    return { hasSucceeded: exit === 0, lines, ...(exit === undefined && { timeout }) };
  }

  /** Visitors would otherwise go to rest during a long drill. */
  #wait(span: Micros): Co<void> {
    this.#visitors.noteInput();
    return sleep(this.#cluster.clock, span);
  }
}
