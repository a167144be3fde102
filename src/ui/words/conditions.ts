import { goalOf, goalsOf } from '../../lessons/checks/definitions/combinations.ts';
import type { Predicate } from '../../lessons/checks/predicate.ts';
import { checkText } from './check-text.ts';
import type { Locale } from './index.ts';

/** A check's goal in the page's language, with code between backticks. */
export const condition = (check: Predicate, locale: Locale): string => checkText(goalOf(check), locale);

/** The same for all checks of a step. */
export const conditions = (checks: readonly Predicate[], locale: Locale): string[] =>
  goalsOf(checks).map((goal) => checkText(goal, locale));
