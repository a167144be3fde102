import { run, wait, type Clock, type Co, type Settled, type Resume, type Routine } from '../../sim/index.ts';

/** A coroutine that runs in parallel with its program; `result` waits until it ends. */
export class Future<T> {
  readonly #routine: Routine;
  #outcome: Settled<T> | undefined;
  #waiting: Resume<T>[] = [];

  constructor(clock: Clock, co: Co<T>) {
    this.#routine = run(clock, co, (outcome) => {
      this.#outcome = outcome;
      for (const resume of this.#waiting) settle(resume, outcome);
    });
  }

  /** Its return value or error. */
  result(): Co<T> {
    return wait<T>((resume) => {
      if (this.#outcome) settle(resume, this.#outcome);
      else this.#waiting.push(resume);
      return undefined;
    });
  }

  /** Stops it. */
  cancel(): void {
    this.#routine.kill();
  }
}

function settle<T>(resume: Resume<T>, outcome: Settled<T>): void {
  if (outcome.ok) resume.value(outcome.value);
  else resume.error(outcome.error);
}
