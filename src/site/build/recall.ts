import { recalled, recallKey, stepsOf } from '../derived/recall.ts';
import type { Usage } from '../derived/taught-commands.ts';
import { usages } from './command-cards.ts';
import { documentsOf, lessons } from './lessons.ts';

// Both languages of a lesson run the same commands.
const asked = recalled(
  lessons.flatMap((lesson) => stepsOf(lesson.id, documentsOf(lesson).en)),
  usages,
);

/**
 * The usage by which a step asks for a command that the learner knows; undefined where the step's text prints the
 * command.
 */
export const askedBy = (lesson: string, step: string | undefined, line: string): Usage | undefined =>
  step === undefined ? undefined : asked.get(recallKey({ lesson, step }, line));
