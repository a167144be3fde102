import { dayNumber, type History } from '../../../client/storage/review-history.ts';
import type { Progress } from '../../../lessons/model/progress.ts';
import { isSolved, ownTask } from '../../../ui/storage/course-progress.ts';
import type { ListedLesson } from './listed.ts';

/** How well a learner has done a lesson's job, from the least to the most. */
export const abilities = ['notYet', 'withHelp', 'alone', 'weekLater'] as const;
export type Ability = (typeof abilities)[number];

const week = 7;

/** The best that the learner has shown on the lesson's present step. The week counts from the first time they solved it. */
export function abilityOf(lesson: ListedLesson, progress: Partial<Progress>, { learned, days }: History): Ability {
  const { step, isGuided } = lesson;
  const unnamed = hasKeptItsStep(lesson) ? step : undefined;
  const solved = Object.entries(days).filter(([, each]) => each.solved && (each.step ?? unnamed) === step);
  const first = Math.min(...solved.map(([day]) => dayNumber(day)));
  const unaided = solved
    .filter(([day, { hints }]) => hints === 0 && !(isGuided && day === learned))
    .map(([day]) => dayNumber(day));
  if (unaided.some((day) => day >= first + week)) return 'weekLater';
  const state = progress.steps?.[step];
  if (unaided.length > 0 || (state === 'solved' && !isGuided && !progress.hints?.[step])) return 'alone';
  return solved.length > 0 || isSolved(state) ? 'withHelp' : 'notYet';
}

/** Whether attempts that don't name their step were at this one, rather than at one that it has replaced. */
const hasKeptItsStep = ({ step, revisions }: ListedLesson): boolean =>
  step === ownTask || revisions.split(',').every((steps) => steps.split(' ').includes(step));
