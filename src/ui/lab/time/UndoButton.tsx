import type { JSX } from 'preact';
import { Icon } from '../../controls/icons.tsx';
import { fill, type Messages } from '../../words/index.ts';
import { useLab } from '../context.tsx';
import { typeOn } from '../terminal/enter.ts';
import { undo, undoInWords } from './moment-words.ts';

interface Undoable {
  readonly what: string;
  readonly undo: () => void;
}

/**
 * Undoes the last command or action.
 * @param otherwise what it undoes if there is none
 */
export function UndoButton({ t, otherwise }: { t: Messages; otherwise?: Undoable | undefined }): JSX.Element {
  const page = useLab();
  const { phase } = page.lab;
  const last = page.timeline.undoTarget();
  const target = last ? { what: undoInWords(page, last), undo: () => undo(page) } : otherwise;
  const isOff = !target || phase.is === 'replaying' || phase.is === 'past';
  const label = target ? fill(t.undoWhat, { what: target.what }) : t.nothingToUndo;
  return (
    <button
      type="button"
      class="btn quiet s undo"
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
      <span class="hide-m">{t.undo}</span>
    </button>
  );
}
