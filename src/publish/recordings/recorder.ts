import { Worker } from 'node:worker_threads';
import type { RecordingCache } from './cache.ts';
import type { RecordingKind, Recordings } from './record.ts';
import type { Assignment, Job, Report } from './worker.ts';

/** A job that the cache could not answer. */
interface Pending {
  readonly job: Job;
  readonly key: string;
  readonly resolve: (recording: unknown) => void;
  readonly reject: (error: unknown) => void;
}

/** Labs allocate many short-lived objects: with more room for them, garbage is collected less often. */
const resourceLimits = { maxYoungGenerationSizeMb: 192 };

const nameOf = ({ kind, id }: Pick<Job, 'kind' | 'id'>): string => `${id}.${kind}`;

/** Makes the recordings of a build in worker threads, except those that an earlier build has left in the cache. */
export class Recorder {
  /** The IDs of the lessons that have to run, because they are not in the cache. */
  readonly uncached: readonly string[];
  readonly #results = new Map<string, Promise<unknown>>();

  /** Starts the jobs in their order, in at most this many threads. */
  constructor(jobs: readonly Job[], cache: RecordingCache, threads: number) {
    const pending: Pending[] = [];
    for (const job of jobs) {
      const key = cache.keyOf(job);
      const cached = cache.read(nameOf(job), key);
      const result = new Promise((resolve, reject) => {
        if (cached === undefined) pending.push({ job, key, resolve, reject });
        else resolve(cached);
      });
      // The page that asks for a recording reports its error.
      result.catch(() => undefined);
      this.#results.set(nameOf(job), result);
    }
    this.uncached = [...new Set(pending.map(({ job }) => job.id))];

    const workerData: Assignment = {
      jobs: pending.map(({ job }) => job),
      taken: new Int32Array(new SharedArrayBuffer(Int32Array.BYTES_PER_ELEMENT)),
    };
    for (let i = 0; i < Math.min(threads, this.uncached.length); i++)
      new Worker(new URL('worker.ts', import.meta.url), { workerData, resourceLimits })
        .on('message', (report: Report) => {
          const { job, key, resolve, reject } = pending[report.index]!;
          if ('error' in report) return reject(report.error);
          resolve(report.recording);
          cache.write(nameOf(job), key, report.recording);
        })
        .on('error', (error) => pending.forEach(({ reject }) => reject(error)));
  }

  /** Undefined if there is no such job. */
  get<Kind extends RecordingKind>(kind: Kind, id: string): Promise<Recordings[Kind]> | undefined {
    return this.#results.get(nameOf({ kind, id })) as Promise<Recordings[Kind]> | undefined;
  }
}
