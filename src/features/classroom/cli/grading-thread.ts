import { once } from 'node:events';
import { parentPort, Worker, workerData } from 'node:worker_threads';
import { timeLimit } from '../../../client/grading/limits.ts';
import type { PublishedLesson } from '../../../lessons/formats/data.ts';
import type { ReplayResult } from '../model/marks/assignments.ts';
import type { GradingJob } from '../server/marks/grading-queue.ts';
import { lessonFinder } from './lesson-finder.ts';

/* Replays submissions in a worker thread, so that the server keeps answering. The thread loads this same file. */

interface ThreadData {
  readonly role: typeof role;
  readonly published: ReadonlyMap<string, PublishedLesson> | undefined;
}

const role = 'swarmbox grading';
/** Milliseconds after which an idle thread gives its memory back. */
const idleLimit = 60_000;
/** A lab that needs more ends the thread instead of the server. */
const resourceLimits = { maxOldGenerationSizeMb: 512 };

/** Grades one job at a time. */
export class GradingThread {
  readonly #data: ThreadData;
  #worker: Worker | undefined;
  #idle: ReturnType<typeof setTimeout> | undefined;

  /** @param published the lessons of an author's course; undefined for ours */
  constructor(published: ThreadData['published']) {
    this.#data = { role, published };
  }

  /** Rejects if the job has to be tried again. */
  async grade(job: GradingJob): Promise<ReplayResult> {
    clearTimeout(this.#idle);
    const worker = (this.#worker ??= new Worker(new URL(import.meta.url), {
      workerData: this.#data,
      resourceLimits,
    }).on('error', () => this.stop()));
    // The grader's own timer can't fire in a thread that hangs.
    const signal = AbortSignal.timeout(timeLimit);
    try {
      worker.postMessage(job);
      const [result] = (await once(worker, 'message', { signal })) as [ReplayResult];
      if (result.verdict === 'failed') throw new Error(result.error);
      this.#idle = setTimeout(() => this.stop(), idleLimit).unref();
      return result;
    } catch (error) {
      this.stop();
      throw signal.aborted ? new Error('The replay took too long.') : error;
    }
  }

  stop(): void {
    void this.#worker?.terminate();
    this.#worker = undefined;
  }
}

if ((workerData as Partial<ThreadData> | null)?.role === role) {
  const findLesson = lessonFinder((workerData as ThreadData).published);
  // A rejection ends the thread with an error, which `once` passes on.
  parentPort?.on('message', (job: GradingJob) => {
    void import('../server/marks/grade.ts').then(async ({ grade }) =>
      parentPort?.postMessage(await grade(job, findLesson)),
    );
  });
}
