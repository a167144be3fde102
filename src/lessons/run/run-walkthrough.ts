import type { Input, View } from '../../lab/index.ts';
import type { ProbeRequest } from '../predicates/predicate.ts';
import type { Walkthrough } from './walkthrough.ts';
import { createTracker, type Tracker } from './tracker.ts';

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
  let current = tracker;
  /** ID of the execution that must finish before the walkthrough continues. */
  let execution: string | undefined;
  /** The condition that must hold before it continues. */
  let pending: ((now: View) => boolean) | undefined;
  /** The tracker of that condition. */
  let awaited: Tracker | undefined;
  let done = false;
  let instructions = 0;

  const holds = (test: (now: View) => boolean, now: View): boolean => {
    pending = test(now) ? undefined : test;
    return !pending;
  };

  const resume = (now: View): void => {
    for (let next = walkthrough.next(now); ; next = walkthrough.next(now)) {
      if (next.done) {
        done = true;
        onDone?.();
        return;
      }
      instructions++;
      const instruction = next.value;
      if (instruction.type === 'begin') current = createTracker(instruction.step, now);
      else if (instruction.type === 'settle') {
        awaited = current;
        const { settled } = current ?? { settled: () => true };
        if (!holds(() => settled(), now)) return;
      } else if (instruction.type === 'wait') {
        const waiting = (awaited = createTracker({ checks: [instruction.until] }, now));
        if (!holds((later) => waiting.update(later).met, now)) return;
      } else {
        execution = instruction.input.type === 'exec' ? instruction.input.id : undefined;
        current?.polling?.noteInput(instruction.input);
        send(instruction.input);
        if (execution !== undefined) return;
      }
    }
  };

  resume(view);
  return {
    get done() {
      return done;
    },
    get instructions() {
      return instructions;
    },
    get tracker() {
      return current;
    },
    finished: (id, now) => {
      current?.update(now);
      if (id !== execution) return;
      execution = undefined;
      resume(now);
    },
    dueProbes: () => (pending && awaited?.polling?.due()) ?? [],
    changed: (now) => {
      current?.update(now);
      if (pending && holds(pending, now)) resume(now);
    },
  };
}
