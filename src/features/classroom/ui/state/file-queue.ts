import { signal } from '@preact/signals';

/** Works on hand-in files one after another, and counts them until none is left. */
export class FileQueue {
  /** Undefined while there's nothing to do. */
  readonly count = signal<{ readonly done: number; readonly total: number } | undefined>(undefined);
  #cancelled = new AbortController();
  #last: Promise<unknown> = Promise.resolve();

  /** A job that was cancelled still gets its turn, so that it can say so in its row. */
  add(job: (cancelled: AbortSignal) => Promise<void>): Promise<void> {
    const cancelled = this.#cancelled.signal;
    this.#count(0, 1);
    const finished = this.#last.then(() => job(cancelled)).finally(() => this.#count(1, 0));
    this.#last = finished.catch(() => undefined);
    return finished;
  }

  /** Cancels the jobs that have been added so far. */
  cancel(): void {
    this.#cancelled.abort();
    this.#cancelled = new AbortController();
  }

  #count(finished: number, added: number): void {
    const { done = 0, total = 0 } = this.count.peek() ?? {};
    const count = { done: done + finished, total: total + added };
    this.count.value = count.done < count.total ? count : undefined;
  }
}
