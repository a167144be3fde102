import { useEffect, useMemo, useRef, useState } from 'preact/hooks';
import type { JSX } from 'preact';
import { Dialog } from '../../../../ui/controls/Dialog.tsx';
import { keepFocus } from '../../../../ui/lab/accessibility/keep-focus.ts';
import { acrossProfiles } from '../../../../ui/storage/course-storage.ts';
import { tabStore } from '../../../../ui/storage/safe-store.ts';
import { commonWords } from '../../../../ui/words/sections/common.ts';
import type { LearnerRow, RemovedLearner } from '../../model/protocol.ts';
import { classWords } from '../../words/index.ts';
import { lessonOf } from '../state/board-lessons.ts';
import { inBoardOrder } from '../state/board-order.ts';
import { inEachRevision } from '../state/revisions.ts';
import { staleAfter } from './ClassStatus.tsx';
import { ClassTools, PastGuesses } from './ClassTools.tsx';
import { Invitation } from './settings/Invitation.tsx';
import { LearnerPanel } from './learners/LearnerPanel.tsx';
import { LearnerTable } from './learners/LearnerTable.tsx';
import { RemovedLearners } from './settings/RemovedLearners.tsx';
import type { TabProps } from './tab-props.ts';
import * as css from './board.module.css';

/** Whether the window has no room for a learner's panel beside the table. */
function useIsNarrow(): boolean {
  const [query] = useState(() => matchMedia('(max-width: 900px)'));
  const [isNarrow, setNarrow] = useState(query.matches);
  useEffect(() => {
    const follow = (): void => setNarrow(query.matches);
    query.addEventListener('change', follow);
    return () => query.removeEventListener('change', follow);
  }, [query]);
  return isNarrow;
}

/** The learner whom the teacher watches: at first whoever is on top. The choice survives other tabs and a reload. */
function useChosen(code: string, learners: readonly LearnerRow[]): [LearnerRow | undefined, (id: string) => void] {
  const key = acrossProfiles(`swarmbox:watched:${code}`);
  const [id, setId] = useState(() => tabStore.readText(key));
  const chosen = learners.find((row) => row.id === id) ?? learners.find(({ seen }) => seen > 0);
  if (chosen && chosen.id !== id) setId(chosen.id);
  useEffect(() => void tabStore.writeText(key, id), [key, id]);
  return [chosen, setId];
}

/** Everyone's progress beside one learner's cluster, below the controls for the whole class. */
export const LiveTab = (props: TabProps): JSX.Element => (
  <>
    {!props.board.isAssistant &&
      (props.board.isReadOnly.value ? <PastGuesses {...props} /> : <ClassTools {...props} />)}
    <Learners {...props} />
  </>
);

function Learners({ locale, board, lessons }: TabProps): JSX.Element {
  const w = classWords[locale];
  const { code } = board.teacher;
  // While the board has no connection, its silence says nothing about the learners, so their rows keep their state.
  const now = board.serverTime.value - Math.max(0, board.secondsWithoutNews.value * 1000 - staleAfter);
  const learners = inBoardOrder(board.rows.value, now);
  const revisions = useMemo(() => lessons.flatMap(inEachRevision), [lessons]);
  const [chosen, setChosen] = useChosen(code, learners);
  const [isSheetOpen, setSheetOpen] = useState(false);
  const [lastRemoved, setLastRemoved] = useState<RemovedLearner>();
  const isNarrow = useIsNarrow();
  const element = useRef<HTMLDivElement>(null);
  useEffect(() => keepFocus(element.current!), []);
  const choose = (id: string): void => {
    setChosen(id);
    setSheetOpen(isNarrow);
  };
  const remove = async ({ id, name }: LearnerRow): Promise<void> => {
    setSheetOpen(false);
    if (await board.removeLearner(id)) setLastRemoved({ id, name });
  };
  const panel = chosen && (
    <LearnerPanel
      key={chosen.id}
      {...{ locale, board, learners, now }}
      row={chosen}
      lesson={lessonOf(chosen, revisions)}
      onRemove={() => void remove(chosen)}
    />
  );
  return (
    <div class={css.liveLearners} ref={element}>
      <div class={css.learnerList}>
        {lastRemoved && (
          <div class={`row ${css.removal}`}>
            <RemovedLearners {...{ w, board }} latest={lastRemoved} />
            <button type="button" class="btn s quiet" onClick={() => setLastRemoved(undefined)}>
              {w.dismiss}
            </button>
          </div>
        )}
        {learners.length > 0 && (
          <LearnerTable
            {...{ locale, board, learners, revisions, now }}
            chosen={isNarrow ? undefined : chosen?.id}
            onChoose={choose}
          />
        )}
        {learners.length === 0 &&
          (board.news.value ? <Invitation {...{ w, code }} empty /> : <p>{commonWords[locale].loading}</p>)}
      </div>
      {!isNarrow && panel}
      {isNarrow && isSheetOpen && chosen && (
        <Dialog locale={locale} title={chosen.name} onClose={() => setSheetOpen(false)}>
          {panel}
        </Dialog>
      )}
    </div>
  );
}
