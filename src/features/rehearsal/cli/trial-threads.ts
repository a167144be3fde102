import { once } from 'node:events';
import { availableParallelism } from 'node:os';
import { parentPort, Worker, workerData } from 'node:worker_threads';
import { runTrial, type Threads, type Trial, type TrialResult } from '../model/index.ts';

/* Runs a rehearsal's trials in worker threads. Each thread loads this same file. */

const role = 'swarmbox trials';

export const trialThreads: Threads = {
  cores: availableParallelism(),
  start: () => {
    const worker = new Worker(new URL(import.meta.url), { workerData: role });
    const exited = new AbortController();
    worker.on('exit', () => exited.abort());
    return {
      run: async (trial) => {
        worker.postMessage(trial);
        const [result] = (await once(worker, 'message', { signal: exited.signal })) as [TrialResult];
        return result;
      },
      stop: () => void worker.terminate(),
    };
  },
};

// A rejection ends the thread with an error, which `once` passes on.
if (workerData === role)
  parentPort?.on('message', (trial: Trial) => void runTrial(trial).then((result) => parentPort?.postMessage(result)));
