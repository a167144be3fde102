import { computed } from '@preact/signals';
import { useEffect, useLayoutEffect, useMemo, useRef } from 'preact/hooks';
import type { JSX } from 'preact';
import { Tabs } from '../../../../ui/controls/Tabs.tsx';
import { siteRoot } from '../../../../ui/layout/site-root.ts';
import { fill } from '../../../../ui/words/index.ts';
import { connectToClass } from '../../model/server-connection.ts';
import { isLmsKey } from '../../model/access.ts';
import { classWords, ltiWords, peopleWords, termWords } from '../../words/index.ts';
import { ExamStatus } from '../exam/ExamStatus.tsx';
import { OwnComputer } from '../people/OwnComputer.tsx';
import type { BoardAddress } from '../state/board-address.ts';
import { isAway } from '../state/board-order.ts';
import { BoardState } from '../state/board.ts';
import type { Teacher } from '../state/own-classes.ts';
import { useRequest } from '../state/use-request.ts';
import { AgendaBar } from './AgendaBar.tsx';
import { BoardSignOut, SaveBoardLink } from './BoardSignIn.tsx';
import { ClassCode, ConnectionNotices, TermDate } from './ClassStatus.tsx';
import { Projector } from './Projector.tsx';
import type { TabId, TabProps } from './tab-props.ts';
import { boardTabs } from './tabs.tsx';
import * as badgeCss from '../../../../ui/controls/badge.module.css';
import * as css from './board.module.css';
import * as formsCss from '../../../../ui/controls/forms.module.css';
import * as tabsCss from '../../../../ui/controls/tabs.module.css';

interface Props extends Omit<TabProps, 'board' | 'exporting' | 'openTab'> {
  readonly teacher: Teacher;
  readonly address: BoardAddress;
  readonly onNavigate: (address: BoardAddress) => void;
}

/** The board of a live class: its tabs, or the projector view. */
export function LiveBoard({ teacher, address, onNavigate, ...course }: Props): JSX.Element {
  const { locale, lessons, hasShifts } = course;
  const w = classWords[locale];
  const board = useMemo(() => new BoardState(teacher, connectToClass(siteRoot())), [teacher]);
  const panel = useRef<HTMLDivElement>(null);
  const isShutOut = board.isShutOut.value;
  useEffect(() => board.follow(), [board]);
  const nextKey = board.nextKey.value;
  useEffect(() => {
    if (nextKey !== undefined && nextKey !== address.key) onNavigate({ ...address, key: nextKey });
  }, [nextKey, address, onNavigate]);
  useLayoutEffect(() => {
    document.documentElement.classList.toggle('with-board', !isShutOut);
    return () => document.documentElement.classList.remove('with-board');
  }, [isShutOut]);
  const exporting = useRequest(locale);
  const hands = useMemo(
    () => computed(() => board.rows.value.filter((row) => row.hand && !isAway(row, board.serverTime.value)).length),
    [board],
  );
  const raised = hands.value > 0 && !isShutOut && !board.isReadOnly.value ? fill(w.handsUp, { n: hands.value }) : '';
  useEffect(() => {
    const { title } = document;
    if (raised) document.title = `${raised} · ${title}`;
    return () => void (document.title = title);
  }, [raised]);
  if (isShutOut && isLmsKey(board.teacher.key)) return <p role="status">{ltiWords[locale].board.expired}</p>;
  if (isShutOut && board.isAssistant) return <p role="status">{termWords[locale].assistantGone}</p>;
  if (isShutOut)
    return (
      <p role="status">
        {termWords[locale].gone} <a href="../teach/">{termWords[locale].import}</a>
      </p>
    );
  const signIn = board.signIn.value;
  if (signIn?.isNew && !isLmsKey(signIn.key)) return <SaveBoardLink {...{ locale, board }} />;
  const project = (isProjected: boolean): void => onNavigate({ ...address, isProjected });
  if (address.isProjected)
    return (
      <>
        <Projector {...{ locale, board, lessons }} onClose={() => project(false)} />
        <div class={css.overProjector}>
          {raised && <p class={css.boardNotice}>{raised}</p>}
          <ConnectionNotices {...{ locale, board }} />
        </div>
      </>
    );

  const tabs = boardTabs.filter(
    ({ needsShifts, isForAssistants }) => (hasShifts || !needsShifts) && (isForAssistants || !board.isAssistant),
  );
  const { id: selected, Panel, takesFiles } = tabs.find(({ id }) => id === address.tab) ?? tabs[0]!;
  const select = (tab: string): void => onNavigate({ ...address, tab: tab === tabs[0]!.id ? undefined : tab });
  const openTab = (tab: TabId): void => {
    select(tab);
    // The button may be in a dialog, which holds the focus until it's gone.
    requestAnimationFrame(() => panel.current?.focus());
  };
  const offerDrop = ({ dataTransfer }: DragEvent): void => {
    if (!takesFiles && board.canLead && dataTransfer?.types.includes('Files')) select('marks');
  };
  const props: TabProps = { ...course, board, exporting, openTab };
  return (
    <div class={css.liveBoard} onDragEnter={offerDrop}>
      <header>
        <div class={tabsCss.tabs}>
          <Tabs
            label={w.tabsLabel}
            tabs={tabs.map(({ id }) => ({ id, label: w.tabs[id] }))}
            selected={selected}
            panel="board-panel"
            onSelect={select}
          />
        </div>
        {!board.isReadOnly.value &&
          (board.lastingAction('shift')?.shift ? <ExamStatus {...props} /> : <AgendaBar {...props} />)}
        <div class={`row ${formsCss.wrapping} ${css.classStatus}`}>
          {raised && selected !== 'live' && (
            <button type="button" class={`btn s ${css.expiring}`} onClick={() => openTab('live')}>
              {raised}
            </button>
          )}
          <ClassCode {...props} />
          {board.isAssistant ? (
            <span class={`${badgeCss.badge} ${badgeCss.info}`}>{termWords[locale].assistant}</span>
          ) : (
            <TermDate {...props} />
          )}
          <button type="button" class="btn s" onClick={() => project(true)}>
            {w.big}
          </button>
          <BoardSignOut {...props} />
        </div>
      </header>
      <ConnectionNotices {...props} />
      {signIn && signIn.isRemembered === undefined && !isLmsKey(signIn.key) && (
        <div class={css.boardNotice}>
          <OwnComputer w={peopleWords[locale]} isRemembered={undefined} onChange={(isOwn) => board.remember(isOwn)} />
        </div>
      )}
      <div
        id="board-panel"
        class={css.boardPanel}
        data-tab={selected}
        role="tabpanel"
        aria-label={w.tabs[selected]}
        tabIndex={-1}
        ref={panel}
      >
        <Panel {...props} />
      </div>
    </div>
  );
}
