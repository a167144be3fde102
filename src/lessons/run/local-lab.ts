import type { Lab, View } from '../../lab/index.ts';
import { runProbes } from '../../lab/run/probe.ts';
import { goalOf } from '../checks/definitions/combinations.ts';
import { second } from '../../lab/time.ts';
import { interpret, type Driver, type Pause } from './interpreter.ts';
import type { Walkthrough } from './walkthrough.ts';
import { say, type Text } from '../../i18n/text.ts';
import type { Tracker } from './tracker.ts';

/** The longest virtual time that a command, or a step's checks after its solution, may take. */
const timeout = 1800 * second;
/**
 * The most events while a command runs. One that computes without end, such as an empty loop, reaches them after two
 * and a half virtual minutes, and would take minutes of real time until the timeout.
 */
const mostEvents = 300_000;

export const endless: Text = { ko: '끝나지 않아요', en: 'does not end' };
const vain: Text = { ko: '기다려도 이 조건이 맞지 않아요: {what}', en: 'times out waiting until: {what}' };

export interface CommandResult {
  readonly stdout: string;
  readonly stderr: string;
  readonly exit: number;
}

/** An action took longer than any should. The ID ends with its place in the list of actions: `setup.0`. */
export class UnendedError extends Error {
  readonly id: string;
  readonly what: Text;

  constructor(id: string, what: Text) {
    super(`${id} ${what.en}`);
    this.id = id;
    this.what = what;
  }
}

/**
 * Work on labs in this thread. A lab stops while it loads a module lazily; it is then yielded, and the caller waits for
 * the import before it continues: `for (const lab of work) await advanceTo(lab, lab.now)`.
 */
export type LabWork<T> = Generator<Lab, T>;

/** A lab in this thread that tracks the checks of the current step. Tests and the site's build run lessons with it. */
export class LocalLab {
  readonly lab: Lab;
  readonly #driver: Driver;
  #results = new Map<string, CommandResult>();

  constructor(lab: Lab) {
    this.lab = lab;
    this.#driver = { tracker: undefined, view: () => lab.view(), send: (input) => lab.input(input) };
    lab.output.subscribe((message) => {
      if (message.type === 'patch') this.#driver.tracker?.update(lab.view());
      if (message.type === 'script.line') this.#driver.tracker?.polling?.noteInput(message.line.input);
      if (message.type !== 'exec.done') return;
      this.#results.set(message.id, message);
      this.#driver.tracker?.polling?.noteInput();
    });
  }

  get view(): View {
    return this.lab.view();
  }

  /**
   * The tracker of the current step.
   * @throws Error before the first step has begun
   */
  get tracker(): Tracker {
    if (!this.#driver.tracker) throw new Error('no step has begun');
    return this.#driver.tracker;
  }

  /** Advances by `span` virtual microseconds, or until `stop` returns true. The step's checks are updated every second. */
  *advance(span: number, stop: () => boolean = () => false): LabWork<void> {
    yield* this.#advance(span, stop, this.#driver.tracker);
  }

  /** Carries out the probes that are due, for callers that let the lab's time pass by other means than `advance`. */
  *probe(tracker = this.#driver.tracker): LabWork<void> {
    if (!tracker?.polling) return;
    tracker.update(this.view);
    // What the files contain can make the commands due.
    for (let due = tracker.polling.due(); due.length > 0; due = tracker.polling.due())
      for (const { probes, resolve } of due) resolve(yield* runProbes(this.lab, probes));
  }

  /** @param probed the tracker whose probes are carried out on the way */
  *#advance(span: number, stop: () => boolean, probed?: Tracker): LabWork<void> {
    const end = this.lab.now + span;
    while (this.lab.now < end) {
      if (probed) yield* this.probe(probed);
      if (stop()) return;
      // Whether code has to be loaded depends on what ran before, so that mustn't move the next update.
      const nextUpdate = Math.min(end, this.lab.now + second);
      while (this.lab.advance(nextUpdate, stop) === 'held') yield this.lab;
      this.#driver.tracker?.update(this.view);
    }
  }

  /**
   * Runs a walkthrough to its end and returns the results of its commands, in order.
   * @param patience the virtual microseconds that each command or wait may take; half an hour by default
   * @throws UnendedError where a command does not end in that time, or a condition is not met
   */
  *run(walkthrough: Walkthrough<unknown>, patience = timeout): LabWork<CommandResult[]> {
    const results: CommandResult[] = [];
    for (const pause of interpret(walkthrough, this.#driver))
      if (pause?.type === 'command') results.push(yield* this.#resultOf(pause.id, patience));
      else if (pause) yield* this.#waitFor(pause, patience);
    return results;
  }

  /** A step that stays unsolved is no error: the caller reads its tracker. */
  *#waitFor(pause: Exclude<Pause, { type: 'command' }>, patience: number): LabWork<void> {
    let met = false;
    yield* this.#advance(patience, () => (met = pause.holds()), pause.tracker);
    if (!met && pause.type === 'wait') throw new UnendedError(pause.id, say(vain, { what: goalOf(pause.until) }));
  }

  *#resultOf(id: string, patience: number): LabWork<CommandResult> {
    const { clock } = this.lab.cluster;
    const last = clock.steps + mostEvents;
    yield* this.#advance(patience, () => this.#results.has(id) || clock.steps > last);
    const result = this.#results.get(id);
    if (!result) throw new UnendedError(id, endless);
    this.#results.delete(id);
    return result;
  }
}
