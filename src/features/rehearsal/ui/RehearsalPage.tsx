import { useEffect, useRef, useState } from 'preact/hooks';
import type { JSX } from 'preact';
import { canWatch } from './state/replay.ts';
import type { Locale } from '../../../ui/words/index.ts';
import { commonWords } from '../../../ui/words/sections/common.ts';
import { rehearsalWords } from '../words/index.ts';
import { Icon } from '../../../ui/controls/icons.tsx';
import { Splitter } from '../../../ui/controls/Splitter.tsx';
import { lazy } from '../../../ui/controls/lazy.tsx';
import { RehearsalContext, useRehearsal } from './context.ts';
import { InputPane } from './InputPane.tsx';
import { ReportPane } from './ReportPane.tsx';
import { startSession } from './start-session.ts';
import { useOpening } from './use-opening.ts';
import { useWatched } from './use-watched.ts';
import * as findingLabCss from './finding-lab.module.css';
import * as phoneCss from '../../../ui/layout/phone.module.css';
import * as css from './rehearsal.module.css';

const FindingLab = lazy(() => import('./FindingLab.tsx'));

interface Props {
  locale: Locale;
  titles: Readonly<Record<string, string>>;
}

/** The inputs beside the report, or in their place a lab. */
export default function RehearsalPage({ locale, titles }: Props): JSX.Element {
  const w = rehearsalWords[locale];
  const [{ session, isKept }] = useState(() => startSession(locale));
  const { index, open, close } = useWatched();
  const report = session.report.value;
  const finding = typeof index === 'number' ? report?.rehearsal.findings[index] : undefined;
  const hasLab = report && (finding ? canWatch(report.rehearsal, finding) : index === 'lab');
  const watched = hasLab ? { ...report, finding } : undefined;
  const isWatching = watched !== undefined;
  const isRunning = session.attempt.value?.status === 'running' || session.converting.value === 'running';
  const opening = useOpening(session, !isWatching);

  // An address from another tab or an older report must not open a lab later on.
  useEffect(() => {
    if (index !== undefined && !isWatching && !isRunning) close();
  }, [index, isWatching, isRunning, close]);
  const lastIndex = useRef(index);
  useEffect(() => {
    if (index === undefined && typeof lastIndex.current === 'number') session.showFinding(lastIndex.current);
    if (index === undefined && lastIndex.current === 'lab') document.querySelector<HTMLElement>('#open-lab')?.focus();
    lastIndex.current = index;
  }, [session, index]);
  useEffect(() => {
    if (isWatching) return undefined;
    const onKeyDown = (event: KeyboardEvent): void => {
      if (event.key !== 'Enter' || !(event.ctrlKey || event.metaKey) || event.target instanceof HTMLAnchorElement)
        return;
      // The editor would insert a line.
      event.preventDefault();
      event.stopPropagation();
      session.rehearse();
    };
    addEventListener('keydown', onKeyDown, true);
    return () => removeEventListener('keydown', onKeyDown, true);
  }, [session, isWatching]);

  return (
    <RehearsalContext.Provider value={{ session, locale, w, titles, watch: open, opening }}>
      {/* The panes stay mounted behind the lab, so that they keep their scroll positions and the editor's history. */}
      <div
        class={css.both}
        data-pane={session.pane.value}
        data-dragging={opening.status.value === 'dragging'}
        inert={isWatching}
      >
        <InputPane isKept={isKept.value} />
        <Splitter label={w.splitter} property="--input-w" orientation="vertical" min={360} max={900} initial={448} />
        <ReportPane />
        <PaneBar />
      </div>
      {watched && (
        <div class={findingLabCss.watching}>
          <FindingLab key={index} {...watched} t={commonWords[locale]} onClose={close} />
        </div>
      )}
    </RehearsalContext.Provider>
  );
}

/** Switches between the panes on a phone. */
function PaneBar(): JSX.Element {
  const { session, w } = useRehearsal();
  return (
    <nav class={phoneCss.mbar} aria-label={w.panes.label}>
      {(['input', 'report'] as const).map((pane) => (
        <button
          type="button"
          key={pane}
          aria-current={session.pane.value === pane ? 'true' : undefined}
          onClick={() => (session.pane.value = pane)}
        >
          <Icon name={pane === 'input' ? 'text' : 'chart'} size={20} />
          <span>{w.panes[pane]}</span>
        </button>
      ))}
    </nav>
  );
}
