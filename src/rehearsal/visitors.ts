import type { Micros } from '../emulator/sim/index.ts';
import { second } from '../emulator/sim/index.ts';
import { openPorts, type FromLab, type Lab } from '../lab/index.ts';
import type { PortAvailability } from './types.ts';
import { isRefusal } from './unchecked.ts';

/** The time between two requests to each port. */
export const visitEvery: Micros = second / 2;
/** Visitors leave after so long without an answer. */
const patience: Micros = 5 * second;

interface Visit {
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
export class Visitors {
  readonly #lab: Lab;
  readonly #hosts: ReadonlyMap<number, readonly string[]>;
  readonly #visits = new Map<string, Visit>();
  readonly #unsubscribe: () => void;
  readonly #begin: Micros;
  #round = 0;

  /** @param ports those that somebody visits; others are ignored, and so are those that are not open yet */
  constructor(lab: Lab, ports: readonly number[]) {
    this.#lab = lab;
    this.#begin = lab.now;
    this.#hosts = new Map([...openPorts(lab)].filter(([port]) => ports.includes(port)));
    this.#unsubscribe = lab.output.subscribe((message) => {
      if (message.type === 'request.done') this.#receive(message);
    });
  }

  /** Asks each port once. */
  ask(): void {
    const round = this.#round++;
    for (const [port, hosts] of this.#hosts) {
      const on = hosts.filter((name) => this.#lab.cluster.machines.get(name)?.host.powered);
      const host = on[round % Math.max(1, on.length)];
      const id = `visit-${this.#begin}-${round}-${port}`;
      this.#visits.set(id, { port, at: this.#lab.now, answered: false });
      if (host !== undefined) this.#lab.input({ type: 'request', id, url: `http://${host}:${port}/` });
    }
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
    return [...this.#visits.values()].find(({ port, answered }) => !answered && ports.includes(port))?.at;
  }

  /** Ports whose last answer was an error of the request. */
  pathless(): number[] {
    const last = new Map([...this.#visits.values()].map(({ port, status = 0 }) => [port, status]));
    return [...last].flatMap(([port, status]) => (status >= 400 && status < 500 ? [port] : []));
  }

  /** What became of the requests. Call it `patience` after the last one at the earliest. */
  end(): PortAvailability[] {
    this.#unsubscribe();
    return [...this.#hosts.keys()].map((port) => {
      const visits = [...this.#visits.values()].filter((visit) => visit.port === port);
      const lost = visits.filter(({ answered }) => !answered).length;
      return { port, asked: visits.length, lost, silent: (lost * visitEvery) / second, outages: this.#outages(visits) };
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
