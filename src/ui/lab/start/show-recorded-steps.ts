import { effect, untracked } from '@preact/signals';
import type { LabPage } from '../lab-page.ts';
import { hasRecording, type RecordedStep } from '../recorded-steps.ts';

/**
 * Draws a step's recording while a new lab is on its way to that step. Only for a lab with the lesson's own seed and
 * set-up, and before it's opened.
 *
 * @param load resolves to undefined if the recording can't be had
 */
export function showRecordedSteps(
  { lab, lesson: runner, drawn }: LabPage,
  load: (step: string) => Promise<RecordedStep | undefined>,
): void {
  if (!runner) return;
  /** The request whose answer would still be right. */
  let latest: symbol | undefined;
  let stopFollowing: (() => void) | undefined;
  const show = async (step: string): Promise<void> => {
    const own = (latest = Symbol(step));
    drawn.dropRecorded();
    const recorded = hasRecording(runner.lesson, step) ? await load(step) : undefined;
    if (recorded && latest === own) drawn.showRecorded(recorded);
  };
  lab.eachRun((run) => {
    latest = undefined;
    stopFollowing?.();
    if (run.origin !== 'new') return;
    // The lab goes to the step that is shown when its first view arrives.
    stopFollowing = effect(() => {
      const step = runner.shownStep;
      untracked(() => void show(step));
    });
    run.on('view', stopFollowing);
    run.on('ready', () => (latest = undefined));
  });
}
