import type { Input, View } from '../../lab/index.ts';
import type { Predicate } from '../checks/predicate.ts';
import type { Question } from './question.ts';

/**
 * The correct option for the lab's present state. In a file of its own, so that a page can load it without the checks and
 * their messages.
 */
export function rightAnswer(question: Question, view: View): string {
  return typeof question.answer === 'string' ? question.answer : question.answer(view);
}

/** Goes before the mark of a step whose answers are recorded. In scripts without it, the questions count as answered. */
export const questionsMark = { type: 'mark', name: 'questions' } as const satisfies Input;

/** Records an answer to a check's question in the script. */
export const answerMark = (check: Predicate, option: string): Input => ({
  type: 'mark',
  name: `answer ${check.name} ${option}`,
});

/** The answer that an input gives to one of these checks, if it does. */
export function answerIn(
  input: Input,
  checks: readonly Predicate[],
): { question: Question; option: string } | undefined {
  if (input.type !== 'mark') return undefined;
  for (const { name, question } of checks) {
    const prefix = `answer ${name} `;
    if (question && input.name.startsWith(prefix)) return { question, option: input.name.slice(prefix.length) };
  }
  return undefined;
}

/** The marks of a learner who answers all of a step's questions correctly. */
export const rightAnswerMarks = (checks: readonly Predicate[], view: View): Input[] =>
  checks.flatMap((check) => (check.question ? answerMark(check, rightAnswer(check.question, view)) : []));
