import type { View } from '../../lab/index.ts';
import type { Question } from './question.ts';

/**
 * The correct option for the lab's present state. In a file of its own, so that a page can load it without the checks and
 * their messages.
 */
export function rightAnswer(question: Question, view: View): string {
  return typeof question.answer === 'string' ? question.answer : question.answer(view);
}
