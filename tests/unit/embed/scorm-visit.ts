import { MemoryBackend } from '../../../src/client/storage/memory.ts';
import { Activity, type ActivitySteps, type SaveState } from '../../../src/embed/scorm/activity.ts';
import type { Scorm } from '../../../src/embed/scorm/api.ts';
import { findApi } from '../../../src/embed/scorm/find-api.ts';

export const steps = ['one', 'two', 'three', 'four'];

export interface Visit {
  readonly activity: Activity;
  readonly api: Scorm;
  readonly page: { state?: SaveState };
}

/** Opens a lesson inside an LMS's page, by default in a browser that has nothing stored. */
export function visitIn(
  lms: { API: Scorm },
  { values = new MemoryBackend().values, path = '/lesson.html' } = {},
  lesson: ActivitySteps = { steps, unchecked: [] },
): Visit {
  const page: Visit['page'] = {};
  const api = findApi(lms as unknown as Window)!;
  return {
    api,
    page,
    activity: new Activity(lesson, { api, store: values, path, onState: (state) => (page.state = state) }),
  };
}
