import { effect, untracked } from '@preact/signals';
import type { LabRun } from '../../../client/run.ts';
import type { LabPage } from '../lab-page.ts';
import { hasRecording, type RecordedStep } from '../recorded-steps.ts';

/** Resolves to undefined if the recording can't be had. */
type Load = () => Promise<RecordedStep | undefined>;

/**
 * Draws a step's recording while a new lab is on its way to that step. Only for a lab with the lesson's own seed and
 * set-up, and before it's opened.
 */
export function showRecordedSteps(page: LabPage, load: (step: string) => ReturnType<Load>): void {
  const runner = page.lesson;
  if (!runner) return;
  let stopFollowing: (() => void) | undefined;
  onTheWay(page, (run, show) => {
    stopFollowing?.();
    if (run.origin !== 'new') return;
    // The lab goes to the step that is shown when its first view arrives.
    stopFollowing = effect(() => {
      const step = runner.shownStep;
      untracked(() => show(hasRecording(runner.lesson, step) ? () => load(step) : undefined));
    });
    run.on('view', stopFollowing);
  });
}

/** Draws the recording of a lab's `start` whenever the lab is on its way there. Call it before the lab is opened. */
export function showRecordedStart(page: LabPage, load: Load): void {
  onTheWay(page, (run, show) => {
    if (run.origin === 'restore' && !run.hasWork) show(load);
  });
}

/** Lets each run ask for recordings. Only the latest is drawn, and only if it comes before the lab. */
function onTheWay({ lab, drawn }: LabPage, follow: (run: LabRun, show: (load: Load | undefined) => void) => void) {
  /** The request whose answer would still be right. */
  let latest: symbol | undefined;
  const show = async (load: Load | undefined): Promise<void> => {
    const own = (latest = Symbol());
    drawn.dropRecorded();
    const recorded = await load?.();
    if (recorded && latest === own) drawn.showRecorded(recorded);
  };
  lab.eachRun((run) => {
    latest = undefined;
    run.on('ready', () => (latest = undefined));
    follow(run, (load) => void show(load));
  });
}
