import { rightAnswer } from '../model/answers.ts';
import type { Question } from '../model/question.ts';
import { messages } from './messages.ts';
import { met, unmet, type Predicate } from './predicate.ts';

/** The learner answered a question about the lab correctly. The correct option is computed when the answer is given. */
export function ask(id: string, question: Question): Predicate {
  return {
    name: `ask(${id})`,
    question,
    begin: () => {
      let correct: string | undefined;
      return ({ now, answers }) => {
        const given = answers.get(question);
        if (given === rightAnswer(question, now)) correct = given;
        if (given === undefined) return unmet(messages.unanswered);
        return given === correct ? met : unmet(messages.ask);
      };
    },
  };
}
