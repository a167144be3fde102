import { localValues } from '../../../../client/storage/browser.ts';
import { progressKey } from '../../../../client/storage/progress-store.ts';
import type { Difficulty, IncidentId } from '../../model/id.ts';
import { nextIncident } from '../../model/next-seed.ts';
import { readyCauses, type Syllabus } from '../../model/readiness.ts';
import { isDone, storedLesson } from '../../../../ui/storage/course-progress.ts';
import { storagePrefix } from '../../../../ui/storage/course-storage.ts';
import { OnCallHistory } from './on-call-history.ts';

/** What the page knows about the course's lessons. */
export interface CourseLessons {
  /** The step IDs of each lesson, as `revisionsAsText` writes them, by the lesson's ID. */
  readonly steps: Readonly<Record<string, string>>;
  readonly syllabus: Syllabus;
}

/** The incidents that were played in this browser. */
export const browserHistory = (): OnCallHistory => new OnCallHistory(localValues(storagePrefix()));

/** The causes that the learner in this browser is ready for. Undefined if they haven't finished any lesson. */
export function learnersCauses({ steps, syllabus }: CourseLessons): Set<string> | undefined {
  const finished = Object.keys(steps).filter((id) => isDone(storedLesson(id, progressKey(id), steps[id]!)));
  return finished.length > 0 ? readyCauses(syllabus, finished) : undefined;
}

/**
 * Picks a new incident for the learner in this browser. Rejects if the list of causes can't be loaded.
 *
 * @param ready allows only these causes; the result is undefined if they make up no incident
 */
export async function pickIncident(
  difficulty: Difficulty,
  ready: ReadonlySet<string> | undefined,
): Promise<IncidentId | undefined> {
  const { planIncident } = await import('../../model/plan.ts');
  const { results = [], unfinished = [] } = browserHistory().read() ?? {};
  const played = [...results, ...unfinished].sort((a, b) => b.at - a.at).map(({ id }) => id);
  return nextIncident({ difficulty, ready, played }, planIncident, Math.random());
}
