import type { JSX } from 'preact';
import { fill } from '../../../../ui/words/index.ts';
import { agendaWords } from '../../../plans/words/index.ts';
import { examDeadline } from '../../model/exam.ts';
import { examWords } from '../../words/index.ts';
import { durationOnClock } from '../board/durations.ts';
import type { TabProps } from '../board/tab-props.ts';
import * as boardCss from '../board/board.module.css';

/** Takes the plan's place at the top of the board while an exam is running. */
export function ExamStatus({ locale, board, openTab }: TabProps): JSX.Element {
  const w = examWords[locale];
  const deadline = examDeadline(board.lastingAction('shift')!);
  const left = deadline === undefined ? undefined : Math.ceil((deadline - board.serverTime.value) / 1000);
  return (
    <div class={`row ${boardCss.agendaBar}`}>
      {board.isAssistant ? (
        <span>{w.running}</span>
      ) : (
        <button type="button" class="btn s" onClick={() => openTab('exam')}>
          {w.running}
        </button>
      )}
      {left !== undefined && (
        <b class="num">{left > 0 ? fill(w.left, { time: durationOnClock(left) }) : agendaWords[locale].timeUp}</b>
      )}
    </div>
  );
}
