import { describe, expect, it } from 'vitest';
import { languages, type Language } from '../../../src/lessons/index.ts';
import { explainsOf } from './lesson-text.ts';
import { lessons } from './lessons.ts';

/* Someone who doesn't read the question mustn't do much better than chance. */

interface Asked {
  readonly options: readonly string[];
  readonly answer: number;
}

/** Each gives an option a score. The guess is the best one, and ties share the credit. */
const rules: Readonly<Record<string, (text: string, index: number, all: readonly string[]) => number>> = {
  first: (_, i) => -i,
  last: (_, i) => i,
  middle: (_, i, { length }) => -Math.abs(i - (length - 1) / 2),
  shortest: ({ length }) => -length,
  longest: ({ length }) => length,
  'bad news': (text) => Number(/\b(no|not|nothing|none|fails?|error)\b|않|없|실패|오류/i.test(text)),
  'without a reason': (text) => Number(!/\b(because|since)\b|니까|라서/.test(text)),
};

const mean = (values: readonly number[]): number => values.reduce((sum, each) => sum + each) / values.length;

function creditOf({ options, answer }: Asked, rule: (typeof rules)[string]): number {
  const scores = options.map(rule);
  const best = scores.filter((score) => score === Math.max(...scores));
  return scores[answer] === best[0] ? 1 / best.length : 0;
}

const kinds: Readonly<Record<string, (language: Language) => Asked[]>> = {
  // An answer that depends on the learner's lab can't be guessed from the text.
  predictions: (language) =>
    lessons
      .flatMap(({ lesson }) => lesson.steps.flatMap(({ predictions = {} }) => Object.values(predictions)))
      .flatMap(({ options, answer }) =>
        typeof answer === 'string'
          ? {
              options: Object.values(options).map((text) => text[language]),
              answer: Object.keys(options).indexOf(answer),
            }
          : [],
      ),
  explanations: (language) =>
    lessons
      .flatMap(({ texts }) => texts[language].steps.flatMap(explainsOf))
      .map(({ options, answer }) => ({
        options: options.map(({ text }) => text),
        answer: options.findIndex(({ id }) => id === answer),
      })),
};

describe.each(Object.entries(kinds))('%s', (_, questionsIn) => {
  it.each(languages)('%s: no rule beats chance by more than ten points', (language) => {
    const questions = questionsIn(language);
    const chance = mean(questions.map(({ options }) => 1 / options.length));
    const leads = Object.entries(rules).map(([name, rule]) => ({
      name,
      points: Math.round(100 * (mean(questions.map((each) => creditOf(each, rule))) - chance)),
    }));
    expect(leads.filter(({ points }) => points > 10)).toEqual([]);
  });
});
