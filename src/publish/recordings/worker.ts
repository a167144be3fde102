import { parentPort, workerData } from 'node:worker_threads';
import type { ChallengeSource } from '../../course/read/challenge-folder.ts';
import { loadChallenge, loadWithoutTests, type LessonDefinition } from '../../course/read/load.ts';
import { asLesson } from '../../lessons/model/challenge.ts';
import { record, type RecordingKind } from './record.ts';

/* A thread of the `Recorder`. It takes the next job by itself, because the build's main thread is often too busy to answer. */

/** One recording of one lesson or challenge. */
export type Job = (LessonDefinition | ChallengeSource) & {
  readonly kind: RecordingKind;
  /** The lesson's ID. */
  readonly id: string;
};

/** What all threads get: the jobs, and a shared counter of those that a thread has taken. */
export interface Assignment {
  readonly jobs: readonly Job[];
  readonly taken: Int32Array;
}

/** The result of the job at an index. */
export type Report = { readonly index: number } & ({ readonly recording: unknown } | { readonly error: unknown });

const run = async (job: Job): Promise<unknown> =>
  record(job.kind, 'checksById' in job ? asLesson(await loadChallenge(job)) : await loadWithoutTests(job));

const { jobs, taken } = workerData as Assignment;
for (let index = Atomics.add(taken, 0, 1); index < jobs.length; index = Atomics.add(taken, 0, 1)) {
  const result = await run(jobs[index]!).then(
    (recording) => ({ recording }),
    (error: unknown) => ({ error }),
  );
  parentPort!.postMessage({ index, ...result } satisfies Report);
}
