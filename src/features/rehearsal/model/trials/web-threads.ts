import type { Threads, TrialThread } from './runner.ts';
import type { Trial, TrialResult } from './trial.ts';

/** Each worker holds a whole lab, so a phone with many cores would run out of memory first. */
const mostWorkers = 4;

/** Runs trials in further copies of the worker at this address, which answers `{ run: Trial }` with the result. */
export const webThreads = (address: string): Threads => ({
  cores: Math.min(mostWorkers, navigator.hardwareConcurrency),
  start: (): TrialThread => {
    const worker = new Worker(address);
    return {
      run: (trial: Trial) =>
        new Promise<TrialResult>((resolve, reject) => {
          worker.onmessage = ({ data }: MessageEvent<TrialResult>) => resolve(data);
          worker.onerror = (event) => {
            // Otherwise the page would take it for a failure of the whole rehearsal.
            event.preventDefault();
            reject(new Error(event.message));
          };
          worker.postMessage({ run: trial });
        }),
      stop: () => worker.terminate(),
    };
  },
});
