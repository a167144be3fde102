import type { LabPage } from '../lab-page.ts';
import { markCommands } from './command-marks.ts';
import './pointing.module.css';

/** Lets the terminals and the text point at the lab's things. The code for that is fetched after the first prompt. */
export function startPointing(page: LabPage, until: AddEventListenerOptions): void {
  const marks = markCommands(page);
  let isStarted = false;
  const load = (): void =>
    void import('./pointer.ts').then(
      ({ connectPointer }) => {
        if (!isStarted && !until.signal?.aborted) connectPointer(page, marks, until);
        isStarted = true;
      },
      // The page reports it.
      () => addEventListener('online', load, { ...until, once: true }),
    );
  page.lab.eachRun((run) => run.on('ready', () => isStarted || requestAnimationFrame(() => setTimeout(load))));
}
