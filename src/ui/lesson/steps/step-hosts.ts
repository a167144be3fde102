import { firstHost } from '../../../lessons/model/actions.ts';
import { commandsOfStep, type LessonDocument } from '../../../lessons/model/document.ts';
import type { Lesson } from '../../../lessons/model/schema.ts';

/**
 * Whether a step's commands have to name their hosts. If all of them run on the lesson's first host they needn't, because
 * the step opens on that terminal.
 */
export function usesOtherHosts(lesson: Lesson, { steps }: LessonDocument, id: string | undefined): boolean {
  const step = steps.find((each) => each.id === id);
  return !step || commandsOfStep(step).some(({ host }) => host !== undefined && host !== firstHost(lesson));
}
