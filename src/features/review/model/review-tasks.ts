import { progressKey } from '../../../client/storage/progress-store.ts';
import { reviewedStep } from '../../../lessons/model/review-task.ts';
import { allRevisions } from '../../../lessons/model/revisions.ts';
import { revisionsAsText } from '../../../ui/storage/course-progress.ts';
import type { ListedTask } from './reviews.ts';
import type { Edition } from '../../../ui/render/edition.ts';

/** The review tasks of a course, in its order. */
export const listedTasks = ({ lessons }: Edition): ListedTask[] =>
  lessons.flatMap((lesson) => {
    const { id } = lesson;
    const step = reviewedStep(lesson)?.id;
    const revisions = revisionsAsText(allRevisions(lesson));
    return step === undefined ? [] : { lesson: id, step, progress: progressKey(id), revisions };
  });
