import { useLayoutEffect, useRef } from 'preact/hooks';
import type { ComponentChildren, JSX } from 'preact';
import type { Messages } from '../../words/index.ts';
import { sharedPrefixes } from '../map/model/names.ts';
import { Icon } from '../../controls/icons.tsx';
import { useLab } from '../context.tsx';
import { replayProgress } from '../replay-progress.ts';
import { RestSign } from '../time/RestSign.tsx';
import { UndoButton } from '../time/UndoButton.tsx';
import { enterTerminal, shownFrame, typeOn } from './enter.ts';
import { ScreenView } from './screen/ScreenView.tsx';
import { SnapshotRows } from './screen/SnapshotRows.tsx';
import { Tabs } from '../../controls/Tabs.tsx';
import { MoreMenu } from '../../controls/MoreMenu.tsx';
import { TerminalOptions } from './TerminalOptions.tsx';
import { Transcript } from './Transcript.tsx';
import { ClockNotice } from './notices/ClockNotice.tsx';
import { Troubles } from './notices/Troubles.tsx';
import { useTypedAhead } from './use-typed-ahead.ts';
import { Unanswered } from './notices/Unanswered.tsx';
import { UndoNotice } from './notices/UndoNotice.tsx';
import { VersionNotice } from './notices/VersionNotice.tsx';
import { CommandWhy } from '../why/CommandWhy.tsx';
import * as tabsCss from '../../controls/tabs.module.css';
import * as css from './terminal.module.css';
import * as workCss from '../work.module.css';
import './phone-terminal.module.css';
import '../small-lab.module.css';

interface Props {
  t: Messages;
  /** Whether the page has the list of keyboard shortcuts, as the site's pages do. */
  hasShortcuts?: boolean;
  /** More for the row of tabs: a text before its buttons, buttons after them, and items for its menu. */
  note?: ComponentChildren;
  actions?: ComponentChildren;
  menu?: ComponentChildren;
  children?: ComponentChildren;
}

/** The terminals of the hosts, one tab each, and the transcript of their commands. */
export function Terminals({ t, hasShortcuts = true, note, actions, menu, children }: Props): JSX.Element {
  const { lab, hosts, terminals, layout, capabilities } = useLab();
  const { active, opened } = terminals;
  const prefixes = sharedPrefixes(hosts.map(({ name }) => name));
  const pressed = useRef(false);
  useLayoutEffect(() => {
    // Until the next frame, the hidden terminal still has the focus.
    const left = document.activeElement?.closest(`.${css.screen}[hidden]`);
    if (pressed.current) typeOn();
    else if (left === document.activeElement) shownFrame()?.focus();
    else if (left) enterTerminal();
    pressed.current = false;
  }, [active]);
  const closeTranscript = (): void => {
    layout.showTranscript.value = false;
    typeOn();
  };
  return (
    <section class={workCss.lower} data-terminal-theme="terminal" aria-label={t.terminal}>
      <h2 class="vh">{t.terminal}</h2>
      <div class={tabsCss.tabs}>
        <Tabs
          label={t.hostTerminals}
          menuLabel={t.allHosts}
          tabs={hosts.map(({ name }) => ({ id: name, label: name, prefix: prefixes.get(name) }))}
          selected={active}
          panel="screens"
          onSelect={(host) => terminals.show(host)}
          onPress={(host) => {
            layout.unfold('terminal');
            if (host === active) typeOn();
            else pressed.current = true;
          }}
        />
        <span class={`${tabsCss.end} needs-js`}>
          {note}
          <LeaveHint t={t} />
          <CommandWhy host={active} t={t} />
          {layout.showTranscript.value && (
            <button type="button" class="btn s quiet" aria-label={t.closeTranscript} onClick={closeTranscript}>
              <Icon name="cross" />
              <span class="hide-s">{t.closeTranscript}</span>
            </button>
          )}
          {capabilities.canUndo && <UndoButton t={t} />}
          <MoreMenu id="terminal-menu" label={t.terminalMenu}>
            {menu}
            <TerminalOptions t={t} hasShortcuts={hasShortcuts} />
          </MoreMenu>
          {actions}
        </span>
      </div>
      <div
        class={lab.time.isPaused ? `${css.screens} ${css.paused}` : css.screens}
        id="screens"
        role="tabpanel"
        aria-label={active}
      >
        {opened.map((host) => (
          <ScreenView key={host} host={host} hidden={host !== active} t={t} />
        ))}
        <Busy host={active} t={t} />
        {lab.snapshot && <SnapshotRows host={active} t={t} />}
        <Transcript t={t} />
        <RestSign t={t} />
      </div>
      <Troubles t={t} />
      <Unanswered host={active} t={t} />
      <UndoNotice t={t} />
      <ClockNotice t={t} />
      <VersionNotice t={t} />
      {children}
    </section>
  );
}

/** Covers the terminal while the lab is restored or prepared, and shows the keys that wait for it. */
function Busy({ host, t }: { host: string; t: Messages }): JSX.Element | null {
  const { lab } = useLab();
  const { phase } = lab;
  const typed = useTypedAhead(host);
  const keys = !lab.snapshot && <span class={css.keys}>{typed}</span>;
  if (phase.is === 'preparing')
    return (
      <p class={css.preparing}>
        {t.preparing}
        {keys}
      </p>
    );
  if (phase.is !== 'replaying') return null;
  return (
    <p
      class={lab.run?.origin === 'rewind' && typed === '' ? `${css.preparing} ${css.rewinding}` : css.preparing}
      role="status"
    >
      {lab.run?.hasWork ? t.replaying : t.starting} <span aria-hidden="true">{replayProgress(lab)}</span>
      {keys}
    </p>
  );
}

/** How to leave the terminal by keyboard. It keeps its room, and is visible while the focus is there. */
const LeaveHint = ({ t }: { t: Messages }): JSX.Element => (
  <span class={css.leaveHint}>
    <kbd>Esc</kbd> {t.leave.then} <kbd>Tab</kbd> {t.leave.does}
  </span>
);
