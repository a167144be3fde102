import { on } from 'node:events';
import { parentPort, Worker, workerData } from 'node:worker_threads';
import { pulse, silenceLimit } from '../../../client/grading/limits.ts';
import type { PublishedLesson } from '../../../lessons/formats/data.ts';
import type { ReplayResult } from '../model/marks/assignments.ts';
import type { GradingJob } from '../server/marks/grading-queue.ts';
import { lessonFinder } from './lesson-finder.ts';

/* Replays submissions in worker threads, so that the server keeps answering. Each thread loads this same file. */

interface ThreadData {
  readonly role: typeof role;
  readonly published: ReadonlyMap<string, PublishedLesson> | undefined;
}

const role = 'swarmbox grading';
/** Milliseconds after which an idle thread gives its memory back. */
const idleLimit = 60_000;
/** A lab that needs more ends the thread instead of the server. */
const resourceLimits = { maxOldGenerationSizeMb: 512 };

/** Grades each job in a thread that has no other. One thread is kept for the next job. */
export class GradingThreads {
  readonly #data: ThreadData;
  #idle: { readonly worker: Worker; readonly timer: NodeJS.Timeout } | undefined;

  /** @param published the lessons of an author's course; undefined for ours */
  constructor(published: ThreadData['published']) {
    this.#data = { role, published };
  }

  /** Rejects if the job has to be tried again, or is aborted. */
  async grade(job: GradingJob, signal: AbortSignal): Promise<ReplayResult> {
    const worker = this.#takeIdle() ?? this.#start();
    try {
      worker.postMessage(job);
      const result = await resultFrom(worker, signal);
      if (result.verdict === 'failed') throw new Error(result.error);
      const stopIdle = (): void => void this.#takeIdle()?.terminate();
      stopIdle();
      this.#idle = { worker, timer: setTimeout(stopIdle, idleLimit).unref() };
      return result;
    } catch (error) {
      void worker.terminate();
      throw error;
    }
  }

  #start(): Worker {
    const worker = new Worker(new URL(import.meta.url), { workerData: this.#data, resourceLimits });
    return worker.on('error', () => this.#idle?.worker === worker && this.#takeIdle());
  }

  #takeIdle(): Worker | undefined {
    const { worker, timer } = this.#idle ?? {};
    clearTimeout(timer);
    this.#idle = undefined;
    return worker;
  }
}

/** The grader's own timer can't fire in a thread that hangs, so the thread sends empty messages while it works. */
async function resultFrom(worker: Worker, aborted: AbortSignal): Promise<ReplayResult> {
  const silent = new AbortController();
  const timer = setTimeout(() => silent.abort(), silenceLimit);
  try {
    for await (const [result] of on(worker, 'message', { signal: AbortSignal.any([aborted, silent.signal]) })) {
      if (result) return result as ReplayResult;
      timer.refresh();
    }
  } catch (error) {
    if (!silent.signal.aborted) throw error;
  } finally {
    clearTimeout(timer);
  }
  throw new Error('The replay has stalled.');
}

if ((workerData as Partial<ThreadData> | null)?.role === role) {
  const findLesson = lessonFinder((workerData as ThreadData).published);
  setInterval(() => parentPort?.postMessage(undefined), pulse);
  // A rejection ends the thread with an error, which `on` passes on.
  parentPort?.on('message', (job: GradingJob) => {
    void import('../server/marks/grade.ts').then(async ({ grade }) =>
      parentPort?.postMessage(await grade(job, findLesson)),
    );
  });
}
