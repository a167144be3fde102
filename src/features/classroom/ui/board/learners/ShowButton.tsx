import type { JSX } from 'preact';
import type { BoardState } from '../../state/board.ts';
import type { ClassWords } from '../../../words/index.ts';

/** Shows a learner's cluster to the whole class, and stops showing it. */
export function ShowButton(props: { w: ClassWords; board: BoardState; learner: string; word: string }): JSX.Element {
  const { w, board, learner, word } = props;
  const isShown = board.lastingAction('look')?.learner === learner;
  return (
    <button
      type="button"
      class="btn s"
      aria-pressed={isShown}
      onClick={() => void board.act({ type: 'look', learner: isShown ? null : learner })}
    >
      {isShown ? w.stopShowing : word}
    </button>
  );
}
