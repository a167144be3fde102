import type { Input, View } from '../../lab/index.ts';
import { createTracker, type Tracker } from './tracker.ts';
import type { Instruction, Walkthrough } from './walkthrough.ts';

/** A lab as the interpreter sees it, whether it runs in this thread or in a worker. */
export interface Driver {
  readonly view: () => View;
  readonly send: (input: Input) => void;
  /** The tracker of the current step. The interpreter replaces it when a step begins; the driver keeps it up to date. */
  tracker: Tracker | undefined;
}

/** What a walkthrough waits for: the end of the command with this ID, or a condition and the tracker whose probes it needs. */
export type Pause =
  | { readonly type: 'command'; readonly id: string }
  | ({ readonly holds: () => boolean; readonly tracker: Tracker | undefined } & Extract<
      Instruction,
      { type: 'settle' | 'wait' }
    >);

/** Carries out an instruction. Returns what the driver must wait for before the next one, if anything. */
function carryOut(instruction: Instruction, driver: Driver): Pause | undefined {
  switch (instruction.type) {
    case 'begin':
      driver.tracker = createTracker(instruction.step, driver.view());
      return undefined;
    case 'send':
      driver.send(instruction.input);
      return instruction.input.type === 'exec' ? { type: 'command', id: instruction.input.id } : undefined;
    case 'settle': {
      const { tracker } = driver;
      return { ...instruction, tracker, holds: () => tracker?.settled() ?? true };
    }
    case 'wait': {
      const tracker = createTracker({ checks: [instruction.until] }, driver.view());
      return { ...instruction, tracker, holds: () => tracker.update(driver.view()).met };
    }
  }
}

/** Runs a walkthrough, and yields once after each instruction. How time passes during a pause is up to the caller. */
export function* interpret(walkthrough: Walkthrough<unknown>, driver: Driver): Generator<Pause | undefined, void> {
  for (let next = walkthrough.next(driver.view()); !next.done; next = walkthrough.next(driver.view()))
    yield carryOut(next.value, driver);
}
