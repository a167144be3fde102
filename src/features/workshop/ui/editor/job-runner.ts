import type { Job, JobResult } from './protocol.ts';

export type JobWorker = Pick<Worker, 'onmessage' | 'onerror' | 'postMessage' | 'terminate'>;

/** Milliseconds for which an outdated job may go on. Waiting for it is usually faster than starting another worker. */
const patience = 2000;

/** Runs jobs in a worker, which it starts when needed. Only the latest job is answered. */
export class JobRunner {
  readonly #startWorker: () => JobWorker;
  #worker: JobWorker | undefined;
  #latest: { job: Job; done: (result: JobResult) => void } | undefined;
  #running: Job | undefined;
  #timer: ReturnType<typeof setTimeout> | undefined;

  constructor(startWorker: () => JobWorker) {
    this.#startWorker = startWorker;
  }

  run(job: Job, done: (result: JobResult) => void): void {
    this.#latest = { job, done };
    if (!this.#running) return this.#startLatest();
    // The running job may never end, for example because of a regular expression that the author has just corrected.
    this.#timer ??= setTimeout(() => {
      this.#endWorker();
      this.#startLatest();
    }, patience);
  }

  /** Drops the current job and frees the worker. */
  stop(): void {
    this.#latest = undefined;
    this.#endWorker();
  }

  #startLatest(): void {
    if (!this.#latest) return;
    this.#running = this.#latest.job;
    if (!this.#worker) {
      this.#worker = this.#startWorker();
      this.#worker.onmessage = ({ data }: MessageEvent<JobResult>) => this.#finish(data);
      this.#worker.onerror = () => {
        const latest = this.#latest;
        this.stop();
        latest?.done({ mistakes: [], failure: '' });
      };
    }
    this.#worker.postMessage(this.#running);
  }

  #finish(result: JobResult): void {
    const latest = this.#latest;
    const isLatest = latest?.job === this.#running;
    this.#becomeIdle();
    if (!isLatest) return this.#startLatest();
    this.#latest = undefined;
    latest?.done(result);
  }

  #endWorker(): void {
    this.#worker?.terminate();
    this.#worker = undefined;
    this.#becomeIdle();
  }

  #becomeIdle(): void {
    clearTimeout(this.#timer);
    this.#running = this.#timer = undefined;
  }
}
