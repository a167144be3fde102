import { LabStore } from '../../../client/storage/lab-store.ts';
import { MemoryBackend } from '../../../client/storage/memory.ts';
import { progressKey } from '../../../client/storage/progress-store.ts';
import { faultToPractice } from '../../../client/storage/review-fault.ts';
import { dayOf, parseHistory, reviewPrefix } from '../../../client/storage/review-history.ts';
import { reviewedStep, reviewTasks } from '../../../lessons/model/review-task.ts';
import type { Lesson } from '../../../lessons/model/schema.ts';
import { storedProgress } from '../../storage/course-progress.ts';
import { inCourse } from '../../storage/course-storage.ts';
import { localStore } from '../../storage/safe-store.ts';

/**
 * What the page of a lesson's review task runs: the variant whose step it shows, with today's fault. Its store is in
 * memory, so the lesson's lab and progress stay as they are.
 */
export const reviewLab = (
  lesson: Lesson,
  stepId: string,
): { content: Lesson; store: LabStore; faultNumber: number | undefined } => ({
  content: reviewTasks(lesson).find(({ steps }) => steps[0]!.id === stepId)!,
  store: new LabStore(new MemoryBackend()),
  faultNumber: takeTodaysFault(lesson),
});

/** Returns the fault's number, and notes it in the task's history. Undefined if the step has no faults. */
function takeTodaysFault(lesson: Lesson): number | undefined {
  const step = reviewedStep(lesson)!;
  const faults = step.faults?.map(({ fault }) => fault);
  if (!faults) return undefined;
  const [key, today] = [inCourse(reviewPrefix + lesson.id), dayOf(new Date())];
  const history = parseHistory(localStore.readText(key));
  const inLesson = storedProgress(progressKey(lesson.id)).faults?.[step.id];
  const fault = faultToPractice({ id: step.id, faults }, inLesson, history, today);
  localStore.writeJson(key, { ...history, faults: { ...history.faults, [today]: fault } });
  return faults.indexOf(fault) + 1;
}
