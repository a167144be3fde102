import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import type { ComponentChildren, JSX } from 'preact';
import type { Messages } from '../../../words/index.ts';
import type { HostSpec } from '../../../../lab/index.ts';
import { Icon } from '../../icons.tsx';
import { fontSize, showTranscript, shortcutsShown, wrapLines } from '../../../state/layout.ts';
import { lastPicture, replayedPercent, replaying } from '../../../state/connection.ts';
import { openedHosts, shownHost, showTerminal, terminalsHeld } from '../../../state/terminals.ts';
import { lazy } from '../../lazy.tsx';
import { enterTerminal, shownFrame, typeOn } from './enter.ts';
import { ScreenView } from './ScreenView.tsx';
import { Tabs } from '../Tabs.tsx';
import { Transcript } from './Transcript.tsx';
import { Troubles } from './Troubles.tsx';
import { Unanswered } from './Unanswered.tsx';

const LastRows = lazy(() => import('./LastRows.tsx'));

const sizes = { min: 9, max: 24 };

/** The terminals of the hosts, one tab each, and the transcript of their commands. */
export function Terminals(props: {
  hosts: readonly HostSpec[];
  t: Messages;
  children?: ComponentChildren;
}): JSX.Element {
  const { hosts, t, children } = props;
  const first = hosts[0]?.name ?? '';
  // Hydration reuses the page's elements without correcting them, so the first render must match the built page.
  const [isHydrated, setHydrated] = useState(false);
  useLayoutEffect(() => setHydrated(true), []);
  const active = isHydrated ? shownHost(hosts) : first;
  const opened = isHydrated && openedHosts.value.length > 0 ? openedHosts.value : [first];
  const resizeText = (by: number): void => {
    fontSize.value = Math.max(sizes.min, Math.min(sizes.max, fontSize.value + by));
  };
  const pressed = useRef(false);
  useLayoutEffect(() => {
    // Until the next frame, the hidden terminal still has the focus.
    const left = document.activeElement?.closest('.screen[hidden]');
    if (pressed.current) typeOn();
    else if (left === document.activeElement) shownFrame()?.focus();
    else if (left) enterTerminal();
    pressed.current = false;
  }, [active]);
  return (
    <section class="lower" aria-label={t.terminal}>
      <h2 class="vh">{t.terminal}</h2>
      <div class="tabs">
        <Tabs
          label={t.hostTerminals}
          tabs={hosts.map((host) => ({ id: host.name, label: host.name, mono: true }))}
          selected={active}
          panel="screens"
          onSelect={showTerminal}
          onPress={(host) => {
            if (host === active) typeOn();
            else pressed.current = true;
          }}
        />
        <span class="end needs-js">
          <button type="button" class="btn icon s quiet hide-s" aria-label={t.smaller} onClick={() => resizeText(-1)}>
            <Icon name="minus" />
          </button>
          <button type="button" class="btn icon s quiet hide-s" aria-label={t.larger} onClick={() => resizeText(1)}>
            <Icon name="plus" />
          </button>
          <button
            type="button"
            class="btn quiet s"
            aria-pressed={wrapLines.value}
            onClick={() => (wrapLines.value = !wrapLines.value)}
          >
            {t.wrap}
          </button>
          <button
            type="button"
            class="btn quiet s"
            aria-label={t.transcript}
            aria-pressed={showTranscript.value}
            onClick={() => (showTranscript.value = !showTranscript.value)}
          >
            <Icon name="text" />
            <span class="hide-s">{t.transcript}</span>
          </button>
        </span>
      </div>
      <div class="screens" id="screens" role="tabpanel" aria-label={active}>
        {opened.map((host) => (
          <ScreenView key={host} host={host} hidden={host !== active} isFirst={host === first} t={t} />
        ))}
        {replaying.value || lastPicture.value ? (
          <p class="preparing" role="status">
            {t.replaying} <span aria-hidden="true">{replayedPercent()} %</span>
          </p>
        ) : (
          terminalsHeld.value && <p class="preparing">{t.preparing}</p>
        )}
        {lastPicture.value && <LastRows host={active} t={t} />}
        <Transcript t={t} />
        <Troubles t={t} />
      </div>
      <Unanswered host={active} t={t} />
      {children}
    </section>
  );
}

/** The keys that control the terminal, always visible. */
export function TerminalFoot({ t }: { t: Messages }): JSX.Element {
  const [esc, then, tab, leave] = t.leave;
  const [keys, meaning] = t.copies;
  return (
    <div class="termfoot hide-s">
      <span>
        <kbd>{esc}</kbd> {then} <kbd>{tab}</kbd> {leave}
      </span>
      <span>
        <kbd>{keys}</kbd> {meaning}
      </span>
      <span class="grow" />
      <button type="button" class="link" onClick={() => (shortcutsShown.value = true)}>
        <kbd>?</kbd> {t.shortcuts}
      </button>
    </div>
  );
}
