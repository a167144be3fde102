import { once } from 'node:events';
import { availableParallelism } from 'node:os';
import { parentPort, Worker, workerData } from 'node:worker_threads';
import type { Thread, Threads } from '../threads/pool.ts';

/** Each thread holds its own emulator, and a container may see many more cores than it has memory for. */
const mostThreads = 8;

/** Labs allocate many short-lived objects: with more room for them, garbage is collected less often. */
const resourceLimits = { maxYoungGenerationSizeMb: 96 };

/**
 * Threads that load a module, and run its jobs. Call this as the module loads, which is how each thread begins to listen.
 * @param module its `import.meta.url`. It needs an entry in scripts/build/compile.ts
 */
export function threadsOf<Job, Result>(module: string, run: (job: Job) => Promise<Result>): Threads<Job, Result> {
  // A rejection ends the thread with an error, which `once` passes on.
  if (workerData === module)
    parentPort?.on('message', (job: Job) => void run(job).then((result) => parentPort?.postMessage(result)));
  return { count: Math.min(mostThreads, availableParallelism()), start: () => start(module) };
}

function start<Job, Result>(module: string): Thread<Job, Result> {
  const worker = new Worker(new URL(module), { workerData: module, resourceLimits });
  const exited = new AbortController();
  worker.on('exit', () => exited.abort());
  return {
    run: async (job) => {
      worker.postMessage(job);
      const [result] = (await once(worker, 'message', { signal: exited.signal })) as [Result];
      return result;
    },
    stop: () => void worker.terminate(),
  };
}
