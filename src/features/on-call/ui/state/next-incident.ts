import { localValues } from '../../../../client/storage/browser.ts';
import { progressKey } from '../../../../client/storage/progress-store.ts';
import type { Difficulty, IncidentId } from '../../model/id.ts';
import { nextIncident } from '../../model/next-seed.ts';
import { isDone, storedLesson } from '../../../../ui/storage/course-progress.ts';
import { storagePrefix } from '../../../../ui/storage/course-storage.ts';
import { OnCallHistory } from './on-call-history.ts';

/** The step IDs of each lesson, as `revisionsAsText` writes them, by the lesson's ID. */
export type LessonSteps = Readonly<Record<string, string>>;

/** The incidents that were played in this browser. */
export const browserHistory = (): OnCallHistory => new OnCallHistory(localValues(storagePrefix()));

export const finishedLessons = (lessons: LessonSteps): Set<string> =>
  new Set(Object.keys(lessons).filter((id) => isDone(storedLesson(id, progressKey(id), lessons[id]!))));

/**
 * Picks a new incident for the learner in this browser. Rejects if the list of causes can't be loaded.
 *
 * @param lessons allows only causes from these lessons; the result is undefined if they don't cover any incident
 */
export async function pickIncident(
  difficulty: Difficulty,
  lessons: ReadonlySet<string> | undefined,
): Promise<IncidentId | undefined> {
  const { planIncident } = await import('../../model/plan.ts');
  const { results = [], unfinished = [] } = browserHistory().read() ?? {};
  const played = [...results, ...unfinished].sort((a, b) => b.at - a.at).map(({ id }) => id);
  return nextIncident({ difficulty, lessons, played }, planIncident, Math.random());
}
