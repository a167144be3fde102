import { LabStore } from '../../client/storage/lab-store.ts';
import { MemoryBackend } from '../../client/storage/memory.ts';
import { progressKey } from '../../client/storage/progress-store.ts';
import type { SavedLab } from '../../client/storage/saved-lab.ts';
import { LabPage, type LabPageOptions } from '../lab/lab-page.ts';
import { outliveRelease } from './outlive-release.ts';
import { submitInSandbox } from './sandboxed-forms.ts';
import { portTo } from './worker-port.ts';

interface Options extends Omit<LabPageOptions, 'store' | 'connect'> {
  /** A lab to continue. */
  readonly saved: SavedLab | undefined;
  /** Progress in the lesson of that name, as it's stored. */
  readonly savedProgress?: string | undefined;
  readonly worker: Promise<Worker>;
  /** Starts another worker, if the first one fails. */
  readonly startWorker: () => Promise<Worker>;
}

/** A lab in a frame stores nothing in the browser, and gets its worker from the frame's script. */
export function createFramedPage({ saved, savedProgress, worker, startWorker, ...options }: Options): LabPage {
  const started = [worker];
  const backend = new MemoryBackend(saved ? { [options.name]: saved } : {});
  if (savedProgress !== undefined) backend.values.set(progressKey(options.name), savedProgress);
  const page = new LabPage({
    ...options,
    store: new LabStore(backend),
    connect: () => portTo(started.pop() ?? startWorker()),
  });
  outliveRelease(page);
  if (self.origin === 'null') submitInSandbox(document);
  return page;
}
