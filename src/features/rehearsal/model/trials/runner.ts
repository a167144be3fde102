import { runTrial, type Trial, type TrialResult } from './trial.ts';

/** A thread that runs one trial at a time. */
export interface TrialThread {
  readonly run: (trial: Trial) => Promise<TrialResult>;
  readonly stop: () => void;
}

/** How a rehearsal can use further cores. */
export interface Threads {
  readonly cores: number;
  readonly start: () => TrialThread;
}

/** Each thread has to load and warm up the emulator, which takes longer than the trials of a swarm with fewer tasks. */
const fewestTasks = 30;

/** Runs the what-if trials of one rehearsal, in threads if that is faster. The results are the same either way. */
export class TrialRunner {
  readonly #trials: readonly Trial[];
  readonly #waiting: Trial[];
  readonly #results = new Map<Trial, TrialResult>();
  readonly #onStart: (name: Trial['name'], done: number) => void;
  #threads: Promise<void>[] = [];

  constructor(trials: readonly Trial[], onStart: (name: Trial['name'], done: number) => void) {
    this.#trials = trials;
    this.#waiting = [...trials];
    this.#onStart = onStart;
  }

  /** Begins in the background, if a swarm with this many tasks is worth threads. */
  share({ cores, start }: Threads, tasks: number): void {
    if (cores < 2 || tasks < fewestTasks) return;
    this.#threads = Array.from({ length: Math.min(cores, this.#waiting.length) }, () => this.#useThread(start));
  }

  /** The results in the order of the trials. This thread runs those that no other one has. */
  async finish(): Promise<TrialResult[]> {
    await Promise.all(this.#threads);
    await this.#work(runTrial);
    return this.#trials.flatMap((trial) => this.#results.get(trial) ?? []);
  }

  async #useThread(start: Threads['start']): Promise<void> {
    let thread: TrialThread | undefined;
    try {
      thread = start();
      await this.#work(thread.run);
    } catch {
      // The trial is waiting again. If it is at fault rather than the thread, `finish` throws its error.
    } finally {
      thread?.stop();
    }
  }

  async #work(run: TrialThread['run']): Promise<void> {
    for (let trial = this.#waiting.shift(); trial; trial = this.#waiting.shift()) {
      this.#onStart(trial.name, this.#results.size);
      try {
        this.#results.set(trial, await run(trial));
      } catch (error) {
        this.#waiting.push(trial);
        throw error;
      }
    }
  }
}
