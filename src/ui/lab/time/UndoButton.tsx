import type { JSX } from 'preact';
import { Icon } from '../../controls/icons.tsx';
import { fill, type Messages } from '../../words/index.ts';
import { useLab } from '../context.tsx';
import type { LabPage } from '../lab-page.ts';
import { typeOn } from '../terminal/enter.ts';
import { branchOf } from './branches.ts';
import { earlierInWords } from './earlier-lab-words.ts';
import { undo, undoInWords } from './moment-words.ts';
import * as css from './time.module.css';

function targetOf(page: LabPage): { what: string; undo: () => void } | undefined {
  const last = page.timeline.undoTarget();
  if (last) return { what: undoInWords(page, last), undo: () => undo(page) };
  const earlier = page.timeline.replacedLab;
  // Once the learner has worked in this lab, going back to the other one would undo all of that as well.
  if (!earlier || branchOf(page.lab.lines, earlier.lab.lines)) return undefined;
  return { what: earlierInWords(page, earlier), undo: () => page.lab.switchTo(earlier) };
}

/** Undoes the last command or action. If there is none, it restores the lab that this one has just replaced. */
export function UndoButton({ t }: { t: Messages }): JSX.Element {
  const page = useLab();
  const { phase } = page.lab;
  const target = targetOf(page);
  const isOff = !target || phase.is === 'replaying' || phase.is === 'past';
  const label = target ? fill(t.undoWhat, { what: target.what }) : t.nothingToUndo;
  return (
    <button
      type="button"
      class={`btn quiet s ${css.undo}`}
      aria-disabled={isOff}
      aria-label={label}
      title={label}
      onClick={({ detail: clicks }) => {
        // Otherwise somebody who goes on typing after a click would press this button again with Enter.
        if (clicks > 0) typeOn();
        if (!isOff) target.undo();
      }}
    >
      <Icon name="undo" />
      <span class={css.word}>{t.undo}</span>
      <span class={css.what}>{target?.what}</span>
    </button>
  );
}
