import type { LabPage } from '../../lab/lab-page.ts';
import { fill } from '../../words/index.ts';
import { isAtEnding } from '../steps/reading.ts';
import { commandLeft, type WayForward } from '../steps/way-forward.ts';

/** What to say beside the way forward: what the learner has achieved, and what is left. A step without checks has no title. */
export function solvedStatus(
  page: LabPage,
  way: WayForward,
): { title: string | undefined; detail?: string | undefined } {
  const { lesson, t } = page;
  const runner = lesson!;
  const { steps, kind, project } = runner.lesson;
  const unsolved = steps.filter(({ id }) => !runner.progress.isSolved(id)).length;
  const isMetNow = runner.resultsOf(runner.shownStep)?.met !== false;
  const hasGoal = steps[runner.indexOf(runner.shownStep)]!.checks.length > 0;
  const hasCommand = commandLeft(page) !== undefined;
  const isDone = isAtEnding() && !kind && unsolved === 0 && (hasGoal || (way.to === 'page' && !hasCommand));
  const title = isDone
    ? t[!project ? 'lessonDone' : isMetNow ? 'projectDone' : 'passedEarlier']
    : !hasGoal
      ? undefined
      : isMetNow
        ? t.goalMet
        : t.metEarlier;
  if (way.to === 'step' && way.isClosed) return { title, detail: t.stepClosed };
  if (hasCommand) return { title, detail: hasGoal ? t.commandLeft : t.commandToRun };
  return { title, detail: isAtEnding() && unsolved > 0 ? fill(t.stepsOpen, { n: unsolved }) : undefined };
}
