import type { Micros } from '../../emulator/sim/index.ts';
import type { Lab } from '../lab.ts';
import { Pace } from './pace.ts';
import type { FromLab } from '../port.ts';
import { RestRule } from './rest-rule.ts';

/**
 * The most that is kept of what a lab has told, in characters of its terminals. A line of the script, which the lab has
 * anyway, counts as 50, and any other message as 500.
 */
const mostKept = 5_000_000;

/** A moment that a lab has passed, with the number of events until then. */
export interface Place {
  readonly at: Micros;
  readonly steps: number;
}

/**
 * A lab with its pace, and all that it has told since its start. So it can be put aside, and shown again as if it had just
 * been replayed.
 */
export class Run {
  readonly lab: Lab;
  readonly pace: Pace;
  /** Moments at which the lab told something, in order, at least 20 events apart. */
  readonly way: Place[] = [];
  readonly #rest: RestRule;
  readonly #view;
  #told: FromLab[] = [];
  #sent = 0;
  #size = 0;

  /**
   * @param onWorked called after each slice of work
   * @param onError called with errors of the emulator, after which time stands still
   */
  constructor(lab: Lab, onWorked: (run: Run) => void, onError: (run: Run, error: unknown) => void) {
    this.lab = lab;
    this.#view = lab.view();
    this.#rest = new RestRule(lab);
    lab.output.subscribe((message) => this.#add(message));
    this.pace = new Pace(
      lab,
      () => onWorked(this),
      (error) => onError(this, error),
    );
  }

  /** @param isAwaited whether a check is waiting for time to pass */
  allowRests(isAllowed: boolean, isAwaited = false): void {
    this.#rest.isAwaited = isAwaited;
    this.#rest.renew();
    this.pace.restWhen(isAllowed ? () => this.#rest.isDue() : undefined);
  }

  /** Someone who sets the rate wants time to pass, so it counts as an input. */
  setRate(rate: number, until?: Micros): void {
    this.#rest.renew();
    this.pace.setRate(rate, until);
  }

  #add(message: FromLab): void {
    const { now, steps } = this.lab.cluster.clock;
    if (steps > (this.way.at(-1)?.steps ?? 0) * 1.01 + 20) this.way.push({ at: now, steps });
    const last = this.#told.length > this.#sent ? this.#told.at(-1) : undefined;
    const isOutput = message.type === 'terminal.output';
    this.#size += isOutput ? message.data.length : message.type === 'script.line' ? 50 : 500;
    if (isOutput && last?.type === 'terminal.output' && last.terminal === message.terminal) last.data += message.data;
    else this.#told.push({ ...message });
  }

  /** Whether all that the lab has told is kept. */
  get isWhole(): boolean {
    return this.#size <= mostKept;
  }

  /** Sends what the lab has told since the last time, or since its start where `again` is true. */
  send(send: (message: FromLab) => void, again = false): void {
    if (again) {
      this.#sent = 0;
      send({ type: 'view', view: this.#view });
    }
    const told = this.#told.slice(this.#sent);
    if (!this.isWhole) this.#told = [];
    this.#sent = this.#told.length;
    for (const message of told) send(message);
    const { now, rate, download, isResting } = this.pace;
    const { steps: events } = this.lab.cluster.clock;
    send({ type: 'clock', now, rate, events, ...(download && { download }), ...(isResting && { isResting }) });
  }
}
