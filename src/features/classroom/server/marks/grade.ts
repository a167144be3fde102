import { openLocalLab } from '../../../../lab/run/local-port.ts';
import type { ReplayResult } from '../../model/marks/assignments.ts';
import { gradeSubmission } from '../../model/marks/grade-submission.ts';
import type { LessonFinder } from './assignments.ts';
import type { GradingJob } from './grading-queue.ts';
import type { SubmittedLab } from './submissions.ts';

/** Grades a stored submission in this thread, which can keep it busy for minutes. */
export const grade = ({ item, part, body }: GradingJob, loadLesson: LessonFinder): Promise<ReplayResult> =>
  gradeSubmission(
    { item, parts: [part], lab: JSON.parse(body) as SubmittedLab },
    { openLab: openLocalLab, loadLesson },
  );
