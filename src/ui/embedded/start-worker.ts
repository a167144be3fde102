import type { FromLab, ToLab } from '../../lab/index.ts';
import { loadFile } from './load.ts';

/*
 * The emulator runs in the site's own worker, which loads its parts when they are needed. Sandboxed frames and pages
 * from files must not start a worker from a file. There, a classic script, which needs no CORS headers, defines the
 * whole emulator as a function, and the source of this function becomes a worker from a Blob.
 */

/** Whether the page has no origin of its own, so that it cannot start a worker from a file. */
export const isApart = (): boolean => self.origin === 'null' || location.protocol === 'file:';

/** The whole emulator, once its script has been loaded. All later workers use it. */
export const wholeEmulator = (): (() => void) | undefined =>
  (self as { swarmboxEmulator?: () => void }).swarmboxEmulator;

/**
 * @param own address of the site's worker; empty where there is none
 * @param whole address of the script with the whole emulator
 */
export function startWorker(own: string, whole: string): Promise<Worker> {
  return own === '' || isApart() || wholeEmulator() ? fromBlob(whole) : ordinary(own).catch(() => fromBlob(whole));
}

function ordinary(address: string): Promise<Worker> {
  return new Promise((resolve, reject) => {
    const worker = new Worker(address, { type: 'module', name: 'swarmbox' });
    const fail = (): void => {
      worker.terminate();
      reject(new Error('no worker'));
    };
    worker.onerror = fail;
    worker.onmessage = ({ data }: { data: FromLab[] }) =>
      data.some(({ type }) => type === 'failed') ? fail() : resolve(worker);
    // Any request does: its answer shows that the worker runs.
    worker.postMessage({ type: 'file.get', host: '', path: '' } satisfies ToLab);
  });
}

async function fromBlob(address: string): Promise<Worker> {
  if (!wholeEmulator()) await loadFile(address);
  const url = URL.createObjectURL(new Blob([`(${String(wholeEmulator())})()`], { type: 'text/javascript' }));
  return new Worker(url, { name: 'swarmbox' });
}
