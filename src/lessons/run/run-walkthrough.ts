import type { Input, View } from '../../lab/index.ts';
import type { ProbeRequest } from '../checks/predicate.ts';
import type { Walkthrough } from './walkthrough.ts';
import { interpret, type Driver, type Pause } from './interpreter.ts';
import type { Tracker } from './tracker.ts';

/** A walkthrough that is running. The caller passes on the messages of its lab. */
export interface WalkthroughRun {
  readonly done: boolean;
  /** The number of instructions that have begun. */
  readonly instructions: number;
  /** The tracker of the current step. */
  readonly tracker: Tracker | undefined;
  /** Call this for each `exec.done`, with the lab's view after it. */
  readonly finished: (id: string, view: View) => void;
  /** Call this when the lab's view has changed, or time has passed. */
  readonly changed: (view: View) => void;
  /** The probes that the walkthrough is waiting for. Carry them out, then call `changed`. */
  readonly dueProbes: () => ProbeRequest[];
}

/**
 * Starts a walkthrough on a lab in a worker, which can only be reached by messages. It continues whenever `finished` or
 * `changed` is called.
 * @param tracker of the current step, when the walkthrough begins in the middle of one (with its solution)
 * @param send sends an input to the lab
 * @param onDone called once, after the last instruction
 */
export function runWalkthrough(
  walkthrough: Walkthrough<unknown>,
  { view, tracker, send, onDone }: { view: View; tracker?: Tracker; send: (input: Input) => void; onDone?: () => void },
): WalkthroughRun {
  let latest = view;
  const driver: Driver = {
    tracker,
    view: () => latest,
    send: (input) => {
      driver.tracker?.polling?.noteInput(input);
      send(input);
    },
  };
  const pauses = interpret(walkthrough, driver);
  let pause: Pause | undefined;
  let done = false;
  let instructions = 0;

  const resume = (): void => {
    pause = undefined;
    for (let next = pauses.next(); !next.done; next = pauses.next()) {
      instructions++;
      if (next.value && (next.value.type === 'command' || !next.value.holds())) {
        pause = next.value;
        return;
      }
    }
    done = true;
    onDone?.();
  };

  resume();
  return {
    get done() {
      return done;
    },
    get instructions() {
      return instructions;
    },
    get tracker() {
      return driver.tracker;
    },
    finished: (id, now) => {
      latest = now;
      driver.tracker?.update(now);
      if (pause?.type === 'command' && pause.id === id) resume();
    },
    dueProbes: () => (pause?.type === 'command' ? [] : (pause?.tracker?.polling?.due() ?? [])),
    changed: (now) => {
      latest = now;
      driver.tracker?.update(now);
      if (pause?.type !== 'command' && pause?.holds()) resume();
    },
  };
}
