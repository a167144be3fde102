import { LabStore } from '../../client/storage/lab-store.ts';
import { MemoryBackend } from '../../client/storage/memory.ts';
import { reviewTask } from '../../lessons/model/review-task.ts';
import type { Lesson } from '../../lessons/model/schema.ts';

/** What the page of a lesson's review task runs. Its store is in memory, so the lesson's lab and progress stay as they are. */
export const reviewLab = (lesson: Lesson): { content: Lesson; store: LabStore } => ({
  content: reviewTask(lesson)!,
  store: new LabStore(new MemoryBackend()),
});
