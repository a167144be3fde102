import type { Micros } from '../../emulator/sim/index.ts';
import type { Input, View } from '../../lab/index.ts';

/** What the runner needs of a lab, which may be in a worker or in this thread. */
export interface RunnerLab {
  readonly send: (input: Input) => void;
  readonly view: () => View;
  readonly now: () => Micros;
}

/** Work that yields whenever it has to wait for the lab. It looks again each time that it's resumed. */
export type Waiting<T = void> = Generator<void, T>;

export function* until(holds: () => boolean): Waiting {
  while (!holds()) yield;
}

/** Waits for some of the lab's time, or less if a condition holds before that. */
export function* wait(lab: RunnerLab, time: Micros, isDone = (): boolean => false): Waiting {
  const end = lab.now() + time;
  yield* until(() => lab.now() >= end || isDone());
}
