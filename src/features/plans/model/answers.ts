import type { Question } from '../../../lessons/model/question.ts';
import type { Lesson } from '../../../lessons/model/schema.ts';
import { fill, type Locale } from '../../../ui/words/index.ts';
import { planWords } from '../words/index.ts';
import { changesFirst, type Usage } from '../../../ui/lesson/recall/taught-commands.ts';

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
  return { asks, answer: `${text}${/\p{Sentence_Terminal}$/u.test(text) ? '' : '.'} ${reason[locale]}` };
}

/** The question that looks back at a whole lesson; undefined where it has none. */
export function lookBackAt({ review }: Lesson, locale: Locale): Answered | undefined {
  return review && { asks: review.question[locale], answer: review.answer[locale] };
}

/** Asks for commands by what they do, beginning with those that change something. */
export const commandQuestions = (usages: readonly Usage[], locale: Locale): Answered[] =>
  changesFirst(usages).map(({ usage, means }) => ({
    asks: fill(planWords[locale].whichCommand, { meaning: means[locale] }),
    answer: `\`${usage}\``,
  }));

/** A question on paper. A prediction needs its step and its options there, since the reader has no screen to look at. */
export interface PaperQuestion extends Answered {
  readonly step?: string;
  readonly options?: readonly string[];
}

/** How many questions a handout has, if the lesson offers that many, and how many of them may be predictions. */
const [handoutQuestions, maxPredictions] = [4, 2];

/**
 * What a learner should still know some days after a lesson: its review question, predictions whose answers don't
 * depend on the learner's lab, and then commands.
 */
export function questionsOf(lesson: Lesson, usages: readonly Usage[], locale: Locale): PaperQuestion[] {
  const predictions = lesson.steps.flatMap(({ title, predictions = {} }) =>
    Object.values(predictions)
      .filter(({ answer }) => typeof answer === 'string')
      .slice(0, 1)
      .map((question) => ({
        ...answered(question, locale),
        step: title[locale],
        options: Object.values(question.options).map((option) => option[locale]),
      })),
  );
  const review = lookBackAt(lesson, locale);
  const preferred = [...(review ? [review] : []), ...predictions.slice(0, maxPredictions)];
  return [...preferred, ...commandQuestions(usages, locale), ...predictions.slice(maxPredictions)].slice(
    0,
    handoutQuestions,
  );
}
