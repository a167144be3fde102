import { progressKey } from '../../../client/storage/progress-store.ts';
import { dayNumber, type Day } from '../../../client/storage/review-history.ts';
import { readResult, resultKey } from '../../../ui/challenge/challenge-result.ts';
import { isDone, isSolved, storedLesson, storedProgress } from '../../../ui/storage/course-progress.ts';
import { isMissed, questionId, type Listed, type ListedLesson, type ListedQuestion } from './listed.ts';
import { planDay, type Task } from './plan.ts';
import { browserReviews } from './review-store.ts';
import { scheduleOf } from './schedule.ts';

/* Finds what the learner in this browser can practice. Today's work never changes what was due when the day began. */

export interface Agenda {
  readonly tasks: readonly Task[];
  /** The days until a step or question is due again, at least one; undefined if none will be. */
  readonly nextIn: number | undefined;
}

/** A step or question that comes back. */
interface Returning {
  /** Absent unless it was due when the day began. */
  readonly task?: Task | undefined;
  /** The lower its numbers, the more urgent it is. */
  readonly rank: readonly [number, number, number];
  /** With today's work; undefined if it won't come back. */
  readonly dueIn: number | undefined;
}

const minutes = { question: 1, challenge: 5, incident: 5 };

/** @param incident one that the learner is ready for */
export function agendaOn(today: Day, course: Listed, incident?: Pick<Task, 'isDone'>): Agenda {
  const returning = [
    ...course.lessons.flatMap((lesson) => returningStep(lesson, today) ?? []),
    ...course.questions.flatMap((question) => returningQuestion(question, today) ?? []),
  ].sort(({ rank: a }, { rank: b }) => a[0] - b[0] || a[1] - b[1] || a[2] - b[2]);
  const candidates: Task[] = [...returning.flatMap(({ task }) => task ?? []), ...openChallenges(course, today)];
  if (incident) candidates.push({ kind: 'incident', id: '', minutes: minutes.incident, isDone: incident.isDone });
  const waits = returning.flatMap(({ dueIn }) => dueIn ?? []);
  return {
    tasks: planDay(candidates, dayNumber(today)),
    nextIn: waits.length > 0 ? Math.max(Math.min(...waits), 1) : undefined,
  };
}

const isFinished = ({ id, revisions }: ListedLesson): boolean => isDone(storedLesson(id, progressKey(id), revisions));

function returningStep(lesson: ListedLesson, today: Day): Returning | undefined {
  const { id, step } = lesson;
  if (lesson.minutes === undefined) return undefined;
  const [history, progress] = [browserReviews().read(id), storedProgress(progressKey(id))];
  const attempts = Object.entries(history.days);
  const wasSolved = isSolved(progress.steps?.[step]) || attempts.some(([, { solved }]) => solved);
  if (!wasSolved && !isFinished(lesson)) return undefined;
  const before = scheduleOf({ days: Object.fromEntries(attempts.filter(([day]) => day < today)) }, today);
  const { dueIn, isReviewedToday } = scheduleOf(history, today);
  const wasDue = before.dueIn <= 0 && (dueIn <= 0 || isReviewedToday);
  return {
    task: wasDue ? { kind: 'step', id, minutes: lesson.minutes, isDone: isReviewedToday } : undefined,
    // Lessons that were finished before 1.0.0 may have no history, but their progress has the hints.
    // Among equals, the longer task comes first, which is a repair.
    rank: [before.dueIn, -(before.hints ?? progress.hints?.[step] ?? 0), -lesson.minutes],
    dueIn,
  };
}

function returningQuestion(question: ListedQuestion, today: Day): Returning | undefined {
  if (!isMissed(question, storedProgress(progressKey(question.lesson)))) return undefined;
  const id = questionId(question);
  const { learned, days } = browserReviews().read(id);
  const earlier = Object.keys(days).filter((day) => day !== today);
  if (earlier.some((day) => days[day]!.solved)) return undefined;
  return {
    task: learned === today ? undefined : { kind: 'question', id, minutes: minutes.question, isDone: today in days },
    // The one that has waited longest for its turn comes first.
    rank: [Math.max(0, ...[learned ?? [], earlier].flat().map(dayNumber)), 0, 0],
    dueIn: days[today]?.solved ? undefined : 1,
  };
}

function openChallenges({ lessons, challenges }: Listed, today: Day): Task[] {
  const finished = new Set(lessons.filter(isFinished).map(({ id }) => id));
  return challenges.flatMap(({ id, after }) => {
    const result = readResult(resultKey(id));
    if (!finished.has(after) || (result && result.day !== today)) return [];
    return { kind: 'challenge', id, minutes: minutes.challenge, isDone: result !== undefined };
  });
}
