import { useState } from 'preact/hooks';
import type { JSX } from 'preact';
import type { BoardState } from '../state/board.ts';
import type { ShiftGrading } from '../state/shift-grading.ts';
import { fill, type Locale } from '../../../../ui/words/index.ts';
import { classShiftWords } from '../../../on-call/words/index.ts';
import { classWords } from '../../words/index.ts';
import { ShiftForm } from '../../../on-call/ui/shift/ShiftForm.tsx';
import { takeShiftFiles } from './shift-files.ts';
import { ShiftTables, type ShiftRow } from './ShiftTable.tsx';

interface Props {
  readonly locale: Locale;
  readonly board: BoardState;
  readonly grading: ShiftGrading;
  readonly rows: readonly ShiftRow[];
}

/** The part of a live board where the teacher starts a shift, follows it and gets its marks. */
export function ShiftPanel({ locale, board, grading, rows }: Props): JSX.Element {
  const w = classShiftWords[locale];
  const [problems, setProblems] = useState<readonly string[]>([]);
  const [isEnding, setEnding] = useState(false);
  const running = board.lastingAction('shift')?.shift;
  const take = async (files: Iterable<File>): Promise<void> => {
    const taken = await takeShiftFiles(files, grading, locale);
    setProblems([...taken.problems, ...taken.others.map(({ name }) => fill(w.notShift, { name }))]);
  };
  const end = (): void => {
    setEnding(false);
    void board.act({ type: 'shift', shift: null });
  };
  return (
    <details class="shift-panel" open={Boolean(running) || rows.length > 0}>
      <summary>{w.heading}</summary>
      <div
        class="fields wide"
        onDragOver={(event) => event.preventDefault()}
        onDrop={(event) => {
          event.preventDefault();
          void take(event.dataTransfer?.files ?? []);
        }}
      >
        <p role="status">{running ? (isEnding ? w.endSure : fill(w.running, { id: running })) : w.about}</p>
        {running ? (
          <div class="row">
            <button
              type="button"
              class={`btn s ${isEnding ? 'danger' : ''}`}
              onClick={isEnding ? end : () => setEnding(true)}
            >
              {w.end}
            </button>
            {isEnding && (
              <button type="button" class="btn s quiet" onClick={() => setEnding(false)}>
                {classWords[locale].cancel}
              </button>
            )}
          </div>
        ) : (
          <ShiftForm locale={locale} action={w.start} onSubmit={(shift) => void board.act({ type: 'shift', shift })} />
        )}
        <ShiftTables {...{ locale, rows }} />
        <label class="btn file drop">
          {w.drop}
          <input type="file" multiple class="vh" onChange={(event) => void take(event.currentTarget.files ?? [])} />
        </label>
        <div role="alert">
          {problems.map((problem) => (
            <p key={problem}>{problem}</p>
          ))}
        </div>
      </div>
    </details>
  );
}
