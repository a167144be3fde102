import type { Micros } from '../../../emulator/sim/index.ts';
import { second } from '../../../emulator/sim/index.ts';
import { openPorts, type FromLab, type Lab } from '../../../lab/index.ts';
import { LoadGenerator } from '../../../lab/traffic/load-generator.ts';
import { whyLost } from './diagnosis.ts';
import { visitEvery } from './stack-lab.ts';
import type { PortAvailability } from './types.ts';
import { isRefusal } from './unchecked.ts';

/** Visitors leave after so long without an answer. */
const patience: Micros = 5 * second;
/** How many of the ports at which nothing is happening are visited in each round. They take turns. */
const quietPerRound = 4;

interface Visit {
  readonly id: string;
  readonly port: number;
  readonly at: Micros;
  answered: boolean;
  status?: number;
}

type Done = Extract<FromLab, { type: 'request.done' }>;

/**
 * Requests from outside to the published ports of a lab, as inputs of its script. They go to all hosts in turn on which the
 * port was open at the start, as through a load balancer that leaves out hosts without power.
 */
export class PortProbes {
  readonly #lab: Lab;
  readonly #loads = new Map<number, LoadGenerator>();
  readonly #visits = new Map<string, Visit>();
  readonly #visitsOf = new Map<number, Visit[]>();
  readonly #unsubscribe: () => void;
  readonly #begin: Micros;
  #round = 0;

  /** @param ports those that somebody visits; others are ignored, and so are those that are not open yet */
  constructor(lab: Lab, ports: readonly number[]) {
    this.#lab = lab;
    this.#begin = lab.now;
    for (const [port, hosts] of openPorts(lab)) {
      if (!ports.includes(port)) continue;
      const powered = (): string[] => hosts.filter((name) => lab.cluster.machines.get(name)?.host.powered);
      this.#loads.set(port, new LoadGenerator(powered, (host) => this.#request(port, host)));
      this.#visitsOf.set(port, []);
    }
    this.#unsubscribe = lab.output.subscribe((message) => {
      if (message.type === 'request.done') this.#receive(message);
    });
  }

  /**
   * Visits the ports that have just failed or are changing, and some of the others. Visiting all of them all the time
   * would cost the square of a stack's size.
   *
   * @param isChanging whether the containers behind a port have just changed
   */
  ask(isChanging: (port: number) => boolean = () => true): void {
    const turns = Math.ceil(this.#loads.size / quietPerRound);
    for (const [i, [port, load]] of [...this.#loads].entries())
      if ((this.#round + i) % turns === 0 || isChanging(port) || this.isFailing(port)) load.sendOne();
    this.#round++;
  }

  #request(port: number, host: string | undefined): void {
    const id = `visit-${this.#begin}-${this.#round}-${port}`;
    const visit = { id, port, at: this.#lab.now, answered: false };
    this.#visits.set(id, visit);
    this.#visitsOf.get(port)!.push(visit);
    // A redirect is an answer, and usually leads out of the lab: to HTTPS, or to a domain.
    if (host) this.#lab.input({ type: 'request', id, url: `http://${host}:${port}/`, redirects: false });
  }

  /** Whether one of the recent requests to a port has had no answer. */
  isFailing(port: number): boolean {
    const last = this.#visitsOf.get(port)?.findLast(({ answered }) => !answered);
    return last !== undefined && this.#lab.now - last.at < patience;
  }

  /** An error of the server behind a proxy, or its silence, counts as lost. */
  #receive({ id, status, body, took }: Done): void {
    const visit = this.#visits.get(id);
    if (!visit || status === undefined) return;
    visit.answered = (status < 500 || isRefusal(status, body)) && took <= patience;
    visit.status = status;
  }

  /** The time of the first request to one of these ports that was lost. */
  firstLost(ports: readonly number[]): Micros | undefined {
    const times = ports.flatMap((port) => this.#visitsOf.get(port)?.find(({ answered }) => !answered)?.at ?? []);
    return times.length > 0 ? Math.min(...times) : undefined;
  }

  /** The status of the last response on each port; 0 if its last request got none. */
  statuses(): Map<number, number> {
    return new Map([...this.#visits.values()].map(({ port, status = 0 }) => [port, status]));
  }

  /** What became of the requests. Call it `patience` after the last one at the earliest. */
  end(): PortAvailability[] {
    this.#unsubscribe();
    return [...this.#visitsOf].map(([port, visits]) => {
      const ids = new Set(visits.flatMap(({ id, answered }) => (answered ? [] : id)));
      const [lost, causes, outages] = [ids.size, whyLost(this.#lab, ids, this.#begin), this.#outages(visits)];
      return { port, asked: visits.length, lost, causes, silent: (lost * visitEvery) / second, outages };
    });
  }

  /** Merges consecutive failed requests into periods. */
  #outages(visits: readonly Visit[]): [from: number, to: number][] {
    const outages: [number, number][] = [];
    for (const [i, { at, answered }] of visits.entries()) {
      if (answered) continue;
      const from = (at - this.#begin) / second;
      if (visits[i - 1]?.answered !== false) outages.push([from, from]);
      outages.at(-1)![1] = from + visitEvery / second;
    }
    return outages;
  }
}
