import type { AgainQuestion } from '../../../lessons/model/document.ts';
import type { Progress } from '../../../lessons/model/progress.ts';
import { isSolved } from '../../../ui/storage/course-progress.ts';

/* What a page says about a course, so that its script can plan the day without loading any lesson. */

export interface ListedLesson {
  readonly id: string;
  /** As `revisionsAsText` writes them. */
  readonly revisions: string;
  /** The step that shows what the learner can do: its review task, if it has one. */
  readonly step: string;
  /** How long its review task takes; absent if it has none. */
  readonly minutes?: number;
  /** Whether the lesson's text leads the learner through that step. */
  readonly isGuided?: true;
}

export interface ListedQuestion extends Pick<AgainQuestion, 'id' | 'of' | 'lessonAnswer'> {
  readonly lesson: string;
  readonly step: string;
}

export interface Listed {
  readonly lessons: readonly ListedLesson[];
  readonly questions: readonly ListedQuestion[];
  /** `after` is the lesson that teaches what it takes. */
  readonly challenges: readonly { readonly id: string; readonly after: string }[];
}

/** Names a question among those of all lessons, and its history. */
export const questionId = ({ lesson, step, id }: Pick<ListedQuestion, 'lesson' | 'step' | 'id'>): string =>
  `${lesson}/${step}/${id}`;

/** Whether the learner answered wrongly in the lesson. Until the step is solved, they may not have seen the reason. */
export function isMissed({ step, id, of, lessonAnswer }: ListedQuestion, progress: Partial<Progress>): boolean {
  return isSolved(progress.steps?.[step]) && (progress[of]?.[`${step}/${id}`] ?? lessonAnswer) !== lessonAnswer;
}
