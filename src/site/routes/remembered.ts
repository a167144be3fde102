import { lastLessonKey } from '../../client/storage/progress-store.ts';
import { inCourse } from '../../ui/storage/course-storage.ts';
import { localStore } from '../../ui/storage/safe-store.ts';
import type { RouteId } from './route.ts';

/** The lesson that was last opened on each route. */
const keys: Readonly<Record<RouteId, string>> = { core: 'swarmbox:core-lesson', compose: 'swarmbox:route-lesson' };

export const rememberRoute = (route: RouteId, lesson: string | undefined): boolean =>
  localStore.writeText(inCourse(keys[route]), lesson);

/** Whether the learner has opened no other lesson since. */
export function isOnRoute(route: RouteId): boolean {
  const lesson = localStore.readText(inCourse(keys[route]));
  return lesson !== undefined && lesson === localStore.readText(inCourse(lastLessonKey));
}
