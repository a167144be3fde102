import { isByLearner } from '../../client/script.ts';
import { LabStore } from '../../client/storage/lab-store.ts';
import { MemoryBackend } from '../../client/storage/memory.ts';
import type { SavedLab } from '../../client/storage/saved-lab.ts';
import { crashNotesInEmbed } from '../lab/crash-notes.ts';
import { LabPage, type LabPageOptions } from '../lab/lab-page.ts';
import { outliveRelease } from './outlive-release.ts';
import { submitInSandbox } from './sandboxed-forms.ts';
import { portTo } from './worker-port.ts';

interface Options extends Omit<LabPageOptions, 'store' | 'connect'> {
  /** A lab to continue. */
  readonly saved: SavedLab | undefined;
  /** Whether the embedding page keeps the lab, and so brings it back after a crash. */
  readonly isKept?: boolean;
  /** What else its store begins with, by key. */
  readonly earlierLabs?: Readonly<Record<string, SavedLab>>;
  readonly values?: Readonly<Record<string, string>>;
  readonly worker: Promise<Worker>;
  /** Starts another worker, if the first one fails. */
  readonly startWorker: () => Promise<Worker>;
}

/** A lab in a frame stores no work in the browser, and gets its worker from the frame's script. */
export function createFramedPage({
  saved,
  isKept,
  earlierLabs,
  values = {},
  worker,
  startWorker,
  ...options
}: Options): LabPage {
  const started = [worker];
  const backend = new MemoryBackend({ ...earlierLabs, ...(saved && { [options.name]: saved }) });
  for (const [key, value] of Object.entries(values)) backend.values.set(key, value);
  const page = new LabPage({
    ...options,
    crashNotes: isKept && saved?.lines.some(isByLearner) ? crashNotesInEmbed(options.name, saved) : undefined,
    store: new LabStore(backend),
    connect: () => portTo(started.pop() ?? startWorker()),
  });
  outliveRelease(page);
  if (self.origin === 'null') submitInSandbox(document);
  return page;
}
