import type { JSX } from 'preact';
import type { BoardState } from '../../state/board.ts';
import type { ClassWords } from '../../../words/index.ts';
import { Invitation } from './Invitation.tsx';
import * as css from '../../class.module.css';

/** How learners get into the class, and the switch that locks it. */
export function Joining({ w, board }: { w: ClassWords; board: BoardState }): JSX.Element {
  return (
    <div class={css.invite}>
      {board.canLead && (
        <label>
          <input
            type="checkbox"
            checked={board.doorOpen.value}
            onChange={(event) => void board.setDoor(event.currentTarget.checked)}
          />{' '}
          {w.door}
        </label>
      )}
      <Invitation w={w} code={board.teacher.code} empty={false} />
    </div>
  );
}
