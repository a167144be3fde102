import { useEffect, useRef, useState } from 'preact/hooks';
import type { JSX } from 'preact';
import type { RemovedLearner } from '../../../model/protocol.ts';
import type { BoardState } from '../../state/board.ts';
import { fill } from '../../../../../ui/words/index.ts';
import type { ClassWords } from '../../../words/index.ts';
import { DeleteButton } from './DeleteButton.tsx';
import * as css from '../../class.module.css';
import * as formsCss from '../../../../../ui/controls/forms.module.css';

interface Props {
  readonly w: ClassWords;
  readonly board: BoardState;
  /** The learner whom this board has removed last. Each removal is a new object. */
  readonly latest: RemovedLearner | undefined;
}

/** The learners who have been removed from the class, each with a way back in. */
export function RemovedLearners({ w, board, latest }: Props): JSX.Element {
  const removed = board.removed.value;
  const [said, setSaid] = useState('');
  const status = useRef<HTMLParagraphElement>(null);
  const undo = useRef<HTMLButtonElement>(null);
  const isListed = removed.some(({ id }) => id === latest?.id);
  // The button that had the focus is gone with the learner's panel.
  useEffect(() => {
    if (!latest || !isListed) return;
    setSaid(fill(w.wasRemoved, { name: latest.name }));
    undo.current?.closest('details')?.toggleAttribute('open', true);
    undo.current?.focus();
  }, [w, latest, isListed]);
  const report = async (request: Promise<boolean>, success: string, name: string): Promise<void> => {
    const isDone = await request;
    setSaid(fill(isDone ? success : w.stillRemoved, { name }));
    if (isDone) status.current?.focus();
  };
  return (
    <div class={css.removed}>
      <p role="status" tabIndex={-1} ref={status}>
        {said}
      </p>
      {removed.length > 0 && (
        <details open>
          <summary>{fill(w.removedCount, { n: removed.length })}</summary>
          <ul>
            {removed.map(({ id, name }) => (
              <li key={id} class={`row ${formsCss.wrapping}`}>
                <b>{name}</b>
                <button
                  type="button"
                  class="btn"
                  ref={id === latest?.id ? undo : null}
                  aria-label={fill(w.undoRemoval, { name })}
                  onClick={() => void report(board.restoreLearner(id), w.isBack, name)}
                >
                  {w.undo}
                </button>
                <DeleteButton
                  w={w}
                  label={w.erase}
                  question={fill(w.eraseSure, { name })}
                  onConfirm={() => void report(board.eraseLearner(id), w.wasErased, name)}
                />
              </li>
            ))}
          </ul>
        </details>
      )}
    </div>
  );
}
