import { useEffect, useMemo } from 'preact/hooks';
import { parseShiftId } from '../../../on-call/model/shift/id.ts';
import { isAway } from '../state/board-order.ts';
import type { BoardState } from '../state/board.ts';
import { ShiftGrading } from '../state/shift-grading.ts';
import { acrossProfiles } from '../../../../ui/storage/course-storage.ts';
import { loadGrader } from '../../../on-call/ui/shift/load-grader.ts';
import type { ShiftRow } from './ShiftTable.tsx';
import { tabStore } from '../../../../ui/storage/safe-store.ts';

/** Grades what the learners of a live class hand in, and returns everyone's marks for each shift that the class has had. */
export function useClassShifts(board: BoardState): { grading: ShiftGrading; rows: ShiftRow[] } {
  const grading = useMemo(() => {
    const storageKey = acrossProfiles(`swarmbox:shift-marks:${board.teacher.code}`);
    return new ShiftGrading({ loadGrader, storage: tabStore, storageKey });
  }, [board]);
  const all = board.rows.value;
  useEffect(() => void grading.gradeUploads(all, (id, claim) => board.handedIn(id, claim)), [board, grading, all]);

  const learners = all.filter(({ teacher }) => !teacher);
  const handedIn = learners.flatMap(({ records }) => records.flatMap(({ handIn }) => handIn?.shift ?? []));
  const running = board.lastingAction('shift')?.shift;
  const uploads = [...new Set([...(running ? [running] : []), ...handedIn])].flatMap((shift) => {
    const id = parseShiftId(shift);
    if (typeof id === 'string') return [];
    return learners.map((row) => {
      const isWorking = row.standing?.shift?.id === shift && !isAway(row, board.serverTime.value);
      return { ...grading.marksOf(row, id), working: isWorking ? row.standing.shift : undefined };
    });
  });
  return { grading, rows: [...uploads, ...grading.files] };
}
