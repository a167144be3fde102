import type { Question } from '../../lessons/question.ts';
import type { Lesson } from '../../lessons/schema.ts';
import type { Locale } from '../words/index.ts';

/** A question with its answer, in one language. */
export interface Answered {
  readonly asks: string;
  readonly answer: string;
}

/** A lesson's question. Where the answer depends on the learner's lab, only its reason is given. */
export function answered({ question, answer, options, reason }: Question, locale: Locale): Answered {
  const asks = question[locale];
  if (typeof answer !== 'string') return { asks, answer: reason[locale] };
  const text = options[answer]![locale];
  return { asks, answer: `${text}${/[.?]$/.test(text) ? '' : '.'} ${reason[locale]}` };
}

/** The question that looks back at a whole lesson; undefined where it has none. */
export function lookBackAt({ review }: Lesson, locale: Locale): Answered | undefined {
  return review && { asks: review.question[locale], answer: review.answer[locale] };
}

/** What a learner should still know some days after a lesson: the first question of each step, then the look back. */
export function questionsOf(lesson: Lesson, locale: Locale): Answered[] {
  const first = lesson.steps.flatMap(({ predictions = {} }) => Object.values(predictions).slice(0, 1));
  return [...first.map((question) => answered(question, locale)), lookBackAt(lesson, locale) ?? []].flat();
}
