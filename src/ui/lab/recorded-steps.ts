import type { History } from '../../client/history/types.ts';
import type { Still } from '../../lab/index.ts';
import type { Lesson } from '../../lessons/model/schema.ts';
import { startsWithSetUp } from './start/starts-with-set-up.ts';

/** The diagram with which a step or one of the playground's labs begins, as the site's build has recorded it. */
export interface RecordedStep extends Still {
  /** The names of all services so far, in the order that gives them their colours. Some may be gone. */
  readonly services: readonly string[];
  /** Only if the diagram is History. */
  readonly history?: History;
}

/** Without a set-up, the first step is there at once. That of a project may begin with the learner's own files. */
export function hasRecording(lesson: Lesson, step: string): boolean {
  const index = lesson.steps.findIndex(({ id }) => id === step);
  // The learner's fault isn't known when the site is built.
  if (lesson.steps.slice(0, index + 1).some(({ faults }) => faults)) return false;
  return index !== 0 || (startsWithSetUp(lesson) && lesson.project?.continues === undefined);
}
