import type { Moment } from '../../../client/moments.ts';
import { kindOf, onOneLine } from '../../../shell/command-kind.ts';
import { statementsIn } from '../../../shell/simple-commands.ts';

/* A goal can be met before the learner has run all of a step's commands, since many of them only show something. */

/** Commands are compared with a step's whenever the page is drawn, so only this much is read of a long paste. */
export const longestShown = 2000;

/** The commands that the learner has entered since the lab's step began. */
export const commandsInStep = (moments: readonly Moment[]): Moment[] =>
  moments.slice(moments.findLastIndex(({ kind }) => kind === 'step') + 1).filter(({ kind }) => kind === 'command');

export const enteredInStep = (moments: readonly Moment[]): string[] => commandsInStep(moments).map(({ text }) => text);

/**
 * The index of the command that follows the furthest one that the learner has run. A command of the same kind counts
 * too. Undefined if none follows, or if the learner has only used commands of their own.
 *
 * @param shown the commands of a step's text, in order
 */
export function unrunCommand(shown: readonly string[], entered: readonly string[]): number | undefined {
  const run = new Set<number>();
  const firstUnrun = (matches: (line: string) => boolean): number =>
    shown.findIndex((line, i) => !run.has(i) && matches(line));
  for (const typed of entered) {
    const isSame = (line: string): boolean => onOneLine(line) === onOneLine(typed);
    // Repeating a command doesn't stand in for another one of its kind.
    if (shown.some(isSame)) run.add(firstUnrun(isSame));
    else
      for (const part of statementsIn(typed.slice(0, longestShown)))
        run.add(firstUnrun((line) => kindOf(line) === kindOf(part)));
  }
  const next = Math.max(-1, ...run) + 1;
  return next === shown.length || (next === 0 && entered.length > 0) ? undefined : next;
}
