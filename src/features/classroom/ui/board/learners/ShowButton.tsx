import type { JSX } from 'preact';
import type { BoardState } from '../../state/board.ts';
import type { ClassWords } from '../../../words/index.ts';

interface Props {
  readonly w: ClassWords;
  readonly board: BoardState;
  readonly learner: string;
  readonly word: string;
  /** Replaces showing the cluster at once. */
  readonly onShow?: () => void;
}

/** Shows a learner's cluster to the whole class, and stops showing it. */
export function ShowButton({ w, board, learner, word, onShow }: Props): JSX.Element {
  const look = (at: string | null): void => void board.act({ type: 'look', learner: at });
  const isShown = board.lastingAction('look')?.learner === learner;
  return (
    <button
      type="button"
      class="btn s"
      aria-pressed={isShown}
      onClick={isShown ? () => look(null) : (onShow ?? (() => look(learner)))}
    >
      {isShown ? w.stopShowing : word}
    </button>
  );
}
