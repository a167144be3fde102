import { effect } from '@preact/signals';
import type { LessonRunner } from '../../client/lesson-runner.ts';
import { firstHost } from '../../lessons/model/actions.ts';
import type { Exercise } from '../../lessons/formats/exercise/index.ts';
import { hintLevels } from '../../lessons/model/hints.ts';
import type { LabPage } from '../../ui/lab/lab-page.ts';
import type { LabEvent } from '../../ui/embedded/messages.ts';
import { leftBeside } from '../../ui/embedded/page-requests.ts';
import { Scorecard } from './scorecard.ts';

/** Sends the lab's events to the embedding page. */
export function tellPage(
  page: Pick<LabPage, 'lab' | 'isPartMissing' | 't'>,
  runner: LessonRunner,
  tell: (event: LabEvent) => void,
  isSolutionShown = (step: string): boolean => runner.progress.hintLevel(step) >= hintLevels,
): void {
  const { lesson, progress } = runner;
  effect(() => {
    const step = runner.shownStep;
    tell({ type: 'step', step, index: runner.indexOf(step), steps: lesson.steps.length });
  });
  const scorecard = new Scorecard(page.lab, runner, isSolutionShown);
  let told = JSON.stringify(scorecard.update());
  let [checked, complete] = ['', ''];
  // One effect sends all three, so that `complete` always comes last.
  effect(() => {
    const achieved = scorecard.update();
    const latest = JSON.stringify(achieved);
    if (latest !== told) tell({ type: 'progress', ...achieved });
    told = latest;
    const { results } = runner;
    if (!results || results.verdicts.length === 0) return;
    const { step } = results;
    const met = results.verdicts.map((verdict) => verdict.met);
    const key = JSON.stringify([step, met]);
    if (key !== checked) tell({ type: 'check', step, met });
    checked = key;
    const isComplete = results.met && progress.isSolved(step);
    if (isComplete && complete !== step)
      tell({ type: 'complete', step, left: leftBeside(runner, step), shown: isSolutionShown(step), ...achieved });
    complete = isComplete ? step : '';
  });
  let reported: string | undefined;
  effect(() => {
    const message = errorOf(page);
    if (message !== undefined && message !== reported) tell({ type: 'error', message });
    reported = message;
  });
}

function errorOf({
  lab: { phase, download },
  isPartMissing,
  t,
}: Pick<LabPage, 'lab' | 'isPartMissing' | 't'>): string | undefined {
  const failure = phase.is === 'failed' ? phase.failure : undefined;
  if (failure?.kind === 'crash') return failure.message;
  if (failure?.kind === 'endless-setup') return t.endlessSetup;
  const isMissing = failure !== undefined || download.value === 'failing' || isPartMissing.value;
  return isMissing ? 'a part of the lab could not be loaded' : undefined;
}

/** Calls back once in each run, when a terminal waits for input. In a new lab, it first types the exercise's commands. */
export function whenPrompted({ lab, terminals }: LabPage, { lesson, run: lines }: Exercise, then: () => void): void {
  lab.eachRun((run) => {
    let isPrompted = false;
    const check = (): void => {
      if (isPrompted || !lab.isReady || !Object.values(run.view?.terminals ?? {}).some(({ idle }) => idle)) return;
      isPrompted = true;
      if (run.origin === 'new') for (const line of lines) terminals.runCommand(firstHost(lesson), line);
      then();
    };
    run.on('view', check);
    run.on('ready', check);
  });
}
