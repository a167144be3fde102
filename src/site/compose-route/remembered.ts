import { lastLessonKey } from '../../client/storage/progress-store.ts';
import { inCourse } from '../../ui/storage/course-storage.ts';
import { localStore } from '../../ui/storage/safe-store.ts';

/** The lesson that was last opened on the route. */
const key = 'swarmbox:route-lesson';

export const rememberRoute = (lesson: string | undefined): boolean => localStore.writeText(inCourse(key), lesson);

/** Whether the learner has opened no other lesson since. */
export function isOnRoute(): boolean {
  const lesson = localStore.readText(inCourse(key));
  return lesson !== undefined && lesson === localStore.readText(inCourse(lastLessonKey));
}
