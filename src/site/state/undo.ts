import { fill, messages, type Messages } from '../words/index.ts';
import { lastMoment, moments, type Moment } from '../derived/moments.ts';
import { announce } from './announce.ts';
import { replay } from './connection.ts';
import { rewindText } from './lesson.ts';
import { labName, labPage } from './page.ts';
import { isByLearner, lines, presentScript, savedNow, saveScript, stepsIn } from './script.ts';
import { keepEarlier } from './kept-labs.ts';
import { hostOf, stayOnTerminal } from './terminals.ts';

/*
 * Undo and rewind: a new lab replays the script up to a moment. If that is before the last command, the present lab is
 * stored among the earlier ones.
 */

/** The moments that the learner can go back to, oldest first. */
export const undoMoments = (): Moment[] => moments(lines.value, hostOf);

/** The title of a step, from the page. */
export const stepInWords = (id: string): string =>
  document.querySelector(`[data-step="${CSS.escape(id)}"] h2`)?.textContent ?? id;

/** The command, the action or the title of the step at a moment. */
export function inWords({ kind, text, host }: Moment, t: Messages): string {
  if (kind === 'step') return stepInWords(text);
  return kind === 'command' ? text : fill(t.actions[text] ?? text, { host });
}

/** Stores a copy of the present lab among the earlier ones. */
function keepCopy(): void {
  const now = presentScript();
  if (!now?.lines.some(isByLearner)) return;
  const { header, lines: done, now: at } = now;
  void keepEarlier(labName(), { header, lines: [...done], now: at, saved: savedNow() });
}

/** Brings the lab back to a moment. */
export function goBackTo(moment: Moment): void {
  saveScript();
  const all = lines.value;
  const until = moment.kind === 'step' ? all[moment.lineCount - 1]?.at : all[moment.lineCount]?.at;
  if (until === undefined) return;
  const t = messages(labPage().locale);
  announce(fill(t.wentBack, { what: inWords(moment, t) }));
  if (moment.lineCount !== lastMoment(undoMoments())?.lineCount) keepCopy();
  const kept = all.slice(0, moment.lineCount);
  const step = stepsIn(kept).at(-1);
  if (step !== undefined) rewindText(step);
  stayOnTerminal();
  replay({ header: labPage().header, lines: kept }, until);
}

/** Undoes the last command or action. */
export function undo(): void {
  // The last command may not be in the published script yet.
  saveScript();
  const last = lastMoment(undoMoments());
  if (last) goBackTo(last);
}
