import { LabStore } from '../../../client/storage/lab-store.ts';
import { MemoryBackend } from '../../../client/storage/memory.ts';
import { reviewTasks } from '../../../lessons/model/review-task.ts';
import type { Lesson } from '../../../lessons/model/schema.ts';

/**
 * What the page of a lesson's review task runs: the variant whose step it shows. Its store is in memory, so the lesson's
 * lab and progress stay as they are.
 */
export const reviewLab = (lesson: Lesson, stepId: string): { content: Lesson; store: LabStore } => ({
  content: reviewTasks(lesson).find(({ steps }) => steps[0]!.id === stepId)!,
  store: new LabStore(new MemoryBackend()),
});
