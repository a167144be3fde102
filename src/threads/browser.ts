import type { Thread } from './pool.ts';

/** Each worker has to load and compile the emulator, so more would rarely be faster. */
const mostWorkers = 4;
/** Phones run out of memory before they run out of cores. */
const gigabytesPerWorker = 2;
/** Safari and Firefox don't tell how much memory there is. */
const assumedGigabytes = 4;

interface Device {
  readonly hardwareConcurrency: number;
  readonly deviceMemory?: number;
}

/** How many emulators a page may keep busy at once. */
export function workerCount({ hardwareConcurrency, deviceMemory = assumedGigabytes }: Device = navigator): number {
  return Math.max(1, Math.min(mostWorkers, hardwareConcurrency, Math.floor(deviceMemory / gigabytesPerWorker)));
}

/** Starts the worker at an address, which answers `{ run: Job }` with the result. */
export function webThread<Job, Result>(address: string): Thread<Job, Result> {
  const worker = new Worker(address);
  return {
    run: (job) =>
      new Promise((resolve, reject) => {
        worker.onmessage = ({ data }: MessageEvent<Result>) => resolve(data);
        worker.onerror = (event) => {
          // Otherwise it would also count as an error of the worker that has started this one.
          event.preventDefault();
          reject(new Error(event.message));
        };
        worker.postMessage({ run: job });
      }),
    stop: () => worker.terminate(),
  };
}
