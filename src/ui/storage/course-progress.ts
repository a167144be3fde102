import type { Progress, StepState } from '../../lessons/model/progress.ts';
import { inCourse } from './course-storage.ts';
import { localStore } from './safe-store.ts';

/* How far the learner is in the course, and where to continue. */

/** A lesson, with its steps and what the browser has stored of them. */
export interface LessonState {
  readonly id: string;
  readonly steps: readonly string[];
  /** Undefined: the lesson was never opened. */
  readonly states: Readonly<Record<string, StepState>> | undefined;
  readonly at?: Progress['at'];
  readonly isEndUnread?: Progress['isEndUnread'];
  /** The course doesn't lead to it: it's optional, or the learner has passed the project of its part. */
  readonly isOptional?: boolean;
}

/**
 * Where to continue the course. `step` counts from 1; `skipped`: all remaining steps of the lesson were skipped before.
 */
export interface Continuation {
  readonly id: string;
  readonly begun: boolean;
  readonly step: number;
  readonly skipped: boolean;
}

/** An invalid value counts as a lesson that was never opened. */
export const storedProgress = (key: string): Partial<Progress> => ({ ...localStore.readJson<Progress>(inCourse(key)) });

/** The step IDs of all revisions of a lesson, as the value of an attribute. */
export const revisionsAsText = (revisions: readonly (readonly string[])[]): string =>
  revisions.map((steps) => steps.join(' ')).join(',');

/**
 * A lesson with what this browser has stored of it. Whoever finished an earlier revision keeps its steps, so that the
 * lesson stays finished.
 *
 * @param revisions as `revisionsAsText` writes them
 */
export function storedLesson(id: string, key: string, revisions: string): LessonState {
  const { steps: states, revision = 1, at, isEndUnread } = storedProgress(key);
  const all = revisions
    .split(',')
    .map((steps) => ({ id, steps: countedSteps(steps.split(' '), states), states, at, isEndUnread }));
  return all.slice(revision - 1).findLast(isDone) ?? all.at(-1)!;
}

export const isSolved = (state: StepState | undefined): boolean => state === 'solved' || state === 'shown';

/** The ID of the task at the end of each lesson, which the learner solves alone. */
export const ownTask = 'on-your-own';

/**
 * The steps of a lesson that count. Lessons from before 1.0.0 may have had no task at the end: one finished without it
 * stays finished.
 */
export function countedSteps(steps: readonly string[], states: LessonState['states']): readonly string[] {
  const others = steps.filter((id) => id !== ownTask);
  return states && !(ownTask in states) && others.every((id) => isSolved(states[id])) ? others : steps;
}

export const solvedIn = ({ steps, states }: LessonState): number => steps.filter((id) => isSolved(states?.[id])).length;

export const isDone = (lesson: LessonState): boolean => solvedIn(lesson) === lesson.steps.length;

/**
 * Where to continue the course: in the lesson that was open last, or in the next one if that is done. Undefined when
 * all lessons are done.
 *
 * @param lessons in the order of the course
 * @param last the lesson that was open last, if it is known
 */
export function continuation(lessons: readonly LessonState[], last: string | undefined): Continuation | undefined {
  const known = lessons.findIndex(({ id }) => id === last);
  const at = known < 0 ? lessons.findLastIndex(({ states }) => states !== undefined) : known;
  const isReading = lessons[at]?.isEndUnread === true;
  const lesson = isReading
    ? lessons[at]
    : [...lessons.slice(Math.max(at, 0)), ...lessons].find(
        (each) => !isDone(each) && (!each.isOptional || each === lessons[at]),
      );
  if (!lesson) return undefined;
  const { id, steps, states } = lesson;
  const open = steps.findIndex((step) => (states?.[step] ?? 'begun') === 'begun');
  // The lesson's page opens at this place too.
  const place = steps.indexOf(lesson.at ?? '');
  if (isReading || (open >= 0 && place >= 0))
    return { id, begun: true, step: place + 1 || steps.length, skipped: false };
  const step = open < 0 ? steps.findIndex((each) => !isSolved(states?.[each])) : open;
  return { id, begun: states !== undefined, step: step + 1, skipped: open < 0 };
}
