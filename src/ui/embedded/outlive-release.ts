import { whenCodeIsMissing } from '../../client/missing-code.ts';
import type { LabPage } from '../lab/lab-page.ts';
import { loadPart, siteWorker } from './lab-parts.ts';
import { isApart, wholeEmulator } from './start-worker.ts';

/**
 * Keeps a frame's lab running once a deployment has removed its worker's files. A frame stores nothing, so it can't be
 * reloaded. Instead, the lab is replayed in emulator.js, which has the same address in every release.
 */
export function outliveRelease({ lab, why }: LabPage): void {
  const worker = siteWorker();
  if (!worker || isApart()) return;
  const replaceIfGone = async (): Promise<void> => {
    // The worker's name changes whenever one of its parts does.
    if ((await fetch(worker, { cache: 'no-store' })).ok) return;
    await loadPart('emulator.js', 'swarmboxEmulator');
    lab.replaceEmulator();
    const inquiry = why.inquiry.peek();
    if (inquiry) void why.ask(inquiry.question);
  };
  let isBusy = false;
  whenCodeIsMissing(lab, () => {
    if (isBusy || wholeEmulator()) return;
    isBusy = true;
    // Without a network, the lab keeps waiting.
    void replaceIfGone()
      .catch(() => undefined)
      .then(() => (isBusy = false));
  });
}
