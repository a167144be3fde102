import { say, text, type Text } from '../../i18n/text.ts';
import { messages } from './messages.ts';
import { terms } from './messages/terms.ts';
import { unmet, type Comparison, type Judgement } from './predicate.ts';

/* Chooses the sentence that fits the numbers, for checks that fall short in the same way. */

const bounds: Readonly<Record<Comparison, Text>> = {
  '=': terms.exactly,
  '!=': terms.anythingBut,
  '<': terms.lessThan,
  '<=': terms.atMost,
  '>': terms.moreThan,
  '>=': terms.atLeast,
};

/** The values that a comparison accepts, such as "at least `10s`". */
export const wantedValue = (operator: Comparison, value: string | number): Text =>
  say(bounds[operator], { value: `\`${value}\`` });

/**
 * The numbers that a comparison accepts, such as "at least 2".
 * @param counter the Korean word that follows the number
 */
export function wantedCount(operator: Comparison, n: number, counter = '개'): Text {
  return say(operator === '<' ? terms.fewerThan : bounds[operator], { value: text(`${n}${counter}`, String(n)) });
}

/** Whether a comparison that doesn't hold asks for `n`, and there are fewer. Only then does "1 of 3" make sense. */
const isShort = (have: number, operator: Comparison, n: number): boolean =>
  have < n && (operator === '=' || operator === '>=');

/** The service doesn't run the right number of tasks. */
export function wrongTaskCount(S: string, have: number, operator: Comparison, n: number): Judgement {
  if (have === 0 && n < 2 && operator !== '<') return unmet(messages.noneRunning, { S });
  if (isShort(have, operator, n)) return unmet(messages.running, { S, have, n });
  return unmet(messages.runningNow, { S, have, want: wantedCount(operator, n) });
}

/** A host doesn't run the right number of the service's tasks. */
export function wrongCountOnHost(S: string, H: string, have: number, operator: Comparison, n: number): Judgement {
  if (have === 0) return unmet(messages.noneOnHost, { S, H });
  return unmet(messages.onHost, { S, H, have, want: wantedCount(operator, n) });
}

/** Too few different tasks of the service have answered. */
export const tooFewAnswered = (S: string, d: number, n: number): Judgement =>
  unmet(d === 0 ? messages.noneAnswered : messages.answeredBy, { S, d, n });

const unfinished: Readonly<Record<string, Text>> = {
  updating: messages.releasing,
  paused: messages.updatePaused,
  rollback_started: messages.rollingBack,
  rollback_paused: messages.rollbackPaused,
};

/** The service's update has this state, and isn't over. */
export const unfinishedUpdate = (S: string, state: string): Judgement =>
  unmet(unfinished[state] ?? messages.releasing, { S });
