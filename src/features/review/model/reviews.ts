import { agendaOf, dayOf, scheduleOf, type Agenda, type Schedule } from './schedule.ts';
import { ReviewStore } from './review-store.ts';
import { isDone, isSolved, storedLesson, storedProgress } from '../../../ui/storage/course-progress.ts';
import { followProfile, storagePrefix } from '../../../ui/storage/course-storage.ts';
import { webStorage } from '../../../client/storage/web-storage.ts';

/** What a page says about a review task, so that its script needn't load the lesson. */
export interface ListedTask {
  readonly lesson: string;
  readonly step: string;
  /** The key of the lesson's progress. */
  readonly progress: string;
  /** As `revisionsAsText` writes them. */
  readonly revisions: string;
}

export type ScheduledTask = ListedTask & Schedule;

/** The review histories in this browser. */
export const browserReviews = (): ReviewStore => new ReviewStore(webStorage(() => localStorage, storagePrefix()));

/** Today's agenda: of the tasks that the learner has solved before, and of those whose lesson is finished. */
export function currentAgenda(tasks: readonly ListedTask[]): Agenda<ScheduledTask> {
  const [reviews, today] = [browserReviews(), dayOf(new Date())];
  const scheduled = tasks.flatMap((task) => {
    const history = reviews.read(task.lesson);
    const lesson = storedLesson(task.lesson, task.progress, task.revisions);
    const wasSolved = isSolved(lesson.states?.[task.step]) || Object.values(history.days).some(({ solved }) => solved);
    if (!wasSolved && !isDone(lesson)) return [];
    const schedule = scheduleOf(history, today);
    // Lessons that were finished before 1.0.0 may have no history, but their progress has the hints.
    return { ...task, ...schedule, hints: schedule.hints ?? storedProgress(task.progress).hints?.[task.step] };
  });
  return agendaOf(scheduled);
}

/** Calls `show` now, and whenever the agenda may have changed: after an import, in another tab, or overnight. */
export function watchAgenda(show: () => void): void {
  show();
  followProfile();
  for (const type of ['storage', 'pageshow', 'focus', 'swarmbox:imported']) addEventListener(type, show);
  document.addEventListener('visibilitychange', show);
}
