import type { Step } from '../../../lessons/model/schema.ts';
import type { Judgement } from '../../../lessons/checks/predicate.ts';
import { checkText } from '../../words/check-text.ts';
import { fill, type Locale, type Messages } from '../../words/index.ts';
import { commonWords } from '../../words/sections/common.ts';

/** A check as the learner sees it. */
export interface CheckRow {
  readonly words: string;
  readonly isMet: boolean;
  /** The present state, while the check fails. */
  readonly now?: string | undefined;
  readonly isQuestion: boolean;
  /** Whether it fails because of something that has happened, so that only going back can meet it. */
  readonly isSpoiled?: true;
  /** Whether it's only tried once the other checks hold. */
  readonly isWaiting?: true;
  /** Whether the words say what is wrong, so that they mustn't look like another goal. */
  readonly isStatus?: true;
}

/** The check to tell the learner about: the first that fails, unless working on it would be in vain. */
export const nextToMeet = (rows: readonly CheckRow[]): CheckRow | undefined =>
  rows.find(({ isSpoiled }) => isSpoiled) ??
  rows.find(({ isMet, isWaiting }) => !isMet && !isWaiting) ??
  rows.find(({ isMet }) => !isMet);

/** What to say about a failing check. On their own, its words would sound as if it were met. */
export const statusOf = ({ now, words, isQuestion, isStatus }: CheckRow, t: Pick<Messages, 'toDo'>): string =>
  now ?? (isQuestion || isStatus ? words : `${t.toDo} ${words}`);

/** A check in one statement: for the one to meet next, what is wrong takes the place of its words. */
export const inBrief = ({ now, ...row }: CheckRow, isNext: boolean): CheckRow =>
  isNext && now !== undefined ? { ...row, words: now, isStatus: true } : row;

/**
 * A step's checks with their results. Its questions share one row, and a state that fails several checks is told once.
 * A quiet check only gets a row while it's all that is left. While the lab tries the last checks, one row says so.
 *
 * @param words the checks in words, in the step's order
 * @param results a verdict for each check or, if the lab is at another step, whether this one is solved
 */
export function checkRows(
  { checks }: Pick<Step, 'checks'>,
  words: readonly string[],
  results: readonly Judgement[] | boolean,
  locale: Locale,
): CheckRow[] {
  const verdicts: readonly Judgement[] = typeof results === 'boolean' ? words.map(() => ({ met: results })) : results;
  const t = commonWords[locale];
  const waits = (i: number): boolean => checks[i]?.probe !== undefined && verdicts[i]?.waitsForOthers === true;
  const isChecking = checks.every(({ question }, i) => question ?? (verdicts[i]?.met || waits(i)));
  const areListedMet = checks.every(({ isQuiet, question }, i) => isQuiet ?? question ?? verdicts[i]?.met);
  const isListed = (i: number): boolean =>
    !checks[i]?.isQuiet || (areListedMet && verdicts[i]?.met === false && !verdicts[i].waitsForOthers);
  const told = verdicts.map(({ met, message }, i) =>
    met || !message || !isListed(i) ? undefined : isChecking && waits(i) ? t.checking : checkText(message, locale),
  );
  const all = words.map((each, i) => ({
    words: each,
    isMet: verdicts[i]?.met ?? false,
    now: told.indexOf(told[i]) === i ? told[i] : undefined,
    isQuestion: checks[i]?.question !== undefined,
    ...(waits(i) && !isChecking && { isWaiting: true as const }),
    ...(told[i] !== undefined && checks[i]?.combination?.type === 'never' && { isSpoiled: true as const }),
  }));
  const rows: CheckRow[] = all.filter((_, i) => isListed(i));
  if (rows.every(({ isMet }) => isMet) && checks.some((_, i) => waits(i)))
    return [...rows, { words: t.checking, isMet: false, isQuestion: false, isStatus: true }];
  const questions = rows.filter(({ isQuestion }) => isQuestion);
  if (questions.length < 2) return rows;
  const count = { n: questions.filter(({ isMet }) => isMet).length, all: questions.length };
  const isMet = count.n === count.all;
  const together = {
    words: fill(t.questions, count),
    isMet,
    // A score of zero would sound like wrong answers.
    now: isMet || count.n === 0 ? undefined : fill(t.questionsRight, count),
    isQuestion: true,
  };
  return rows.flatMap((row) => (row === questions[0] ? together : row.isQuestion ? [] : row));
}
