/** A thread that runs one job at a time. */
export interface Thread<Job, Result> {
  readonly run: (job: Job) => Promise<Result>;
  readonly stop: () => void;
}

export interface Threads<Job, Result> {
  /** The most that may run at once. */
  readonly count: number;
  readonly start: () => Thread<Job, Result>;
}

interface Waiting<Job, Result> {
  readonly job: Job;
  readonly resolve: (result: Result) => void;
  readonly reject: (error: unknown) => void;
}

/**
 * Runs independent jobs in threads, which it starts as they're needed. Jobs begin in the order in which they were given.
 * A job whose thread fails runs in the caller's thread instead, so results never depend on the threads.
 */
export class Pool<Job, Result> {
  readonly #runHere: (job: Job) => Promise<Result>;
  readonly #start: (() => Thread<Job, Result>) | undefined;
  readonly #waiting: Waiting<Job, Result>[] = [];
  readonly #started = new Set<Thread<Job, Result>>();
  readonly #idle: Thread<Job, Result>[] = [];
  /** The number of threads that may still be started. One that has failed isn't replaced. */
  #spare: number;
  /** The latest job that runs here. They run one after another. */
  #lastHere: Promise<unknown> = Promise.resolve();
  #isClosed = false;

  /** @param threads without them, every job runs here */
  constructor(runHere: (job: Job) => Promise<Result>, threads?: Threads<Job, Result>) {
    this.#runHere = runHere;
    this.#start = threads?.start;
    this.#spare = threads?.count ?? 0;
  }

  /** Rejects only if the job also fails in the caller's thread. */
  run(job: Job): Promise<Result> {
    return new Promise((resolve, reject) => {
      this.#waiting.push({ job, resolve, reject });
      this.#assign();
    });
  }

  /** Stops the threads. The promises of unfinished jobs may never settle. */
  close(): void {
    this.#isClosed = true;
    for (const thread of this.#started) thread.stop();
  }

  #assign(): void {
    while (!this.#isClosed && this.#waiting.length > 0) {
      if (this.#idle.length > 0 || this.#spare > 0) void this.#runInThread(this.#waiting.shift()!);
      else if (this.#started.size === 0) this.#queueHere(this.#waiting.shift()!);
      else return;
    }
  }

  async #runInThread(waiting: Waiting<Job, Result>): Promise<void> {
    let thread = this.#idle.pop();
    try {
      if (!thread) {
        this.#spare--;
        this.#started.add((thread = this.#start!()));
      }
      waiting.resolve(await thread.run(waiting.job));
      this.#idle.push(thread);
    } catch {
      if (thread && this.#started.delete(thread)) thread.stop();
      this.#queueHere(waiting);
    }
    this.#assign();
  }

  #queueHere({ job, resolve, reject }: Waiting<Job, Result>): void {
    this.#lastHere = this.#lastHere.then(() => (this.#isClosed ? undefined : this.#runHere(job).then(resolve, reject)));
  }
}
