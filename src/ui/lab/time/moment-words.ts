import type { Moment, UndoTarget } from '../../../client/moments.ts';
import { gradedStep } from '../../../lessons/model/revisions.ts';
import type { LabPage } from '../lab-page.ts';
import { fill, lookUp } from '../../words/index.ts';

/** The title of a step. */
export const stepTitle = ({ lesson: runner, locale }: LabPage, id: string): string =>
  (runner && gradedStep(runner.lesson, id))?.title[locale].replaceAll('`', '') ?? id;

/** The command, the action or the title of the step at a moment. */
export function momentInWords(page: LabPage, { kind, text, host, times }: Omit<Moment, 'lineCount'>): string {
  if (kind === 'step') return stepTitle(page, text);
  if (kind === 'command') return text;
  return fill(lookUp(page.t.actions, text) ?? text, { host }) + (times === undefined ? '' : ` ×${times}`);
}

/** What an undo takes back. */
export function undoInWords(page: LabPage, target: UndoTarget): string {
  const what = momentInWords(page, target);
  return target.more === 0 ? what : fill(page.t.severalActions, { what, n: target.more + 1 });
}

/** Undoes the last command or action, or everything from a target on, and announces that. */
export function undo(page: LabPage, target?: UndoTarget): void {
  const undone = page.timeline.undo(target);
  if (undone) page.announcer.say(fill(page.t.wentBack, { what: undoInWords(page, undone) }));
}
