import { useLayoutEffect, useRef } from 'preact/hooks';
import type { ComponentChildren, JSX } from 'preact';
import type { Messages } from '../../words/index.ts';
import { sharedPrefixes } from '../map/model/names.ts';
import { Icon } from '../../controls/icons.tsx';
import { useLab } from '../context.tsx';
import { UndoButton } from '../time/UndoButton.tsx';
import { enterTerminal, shownFrame, typeOn } from './enter.ts';
import { ScreenView } from './ScreenView.tsx';
import { SnapshotRows } from './SnapshotRows.tsx';
import { Tabs } from '../../controls/Tabs.tsx';
import { Transcript } from './Transcript.tsx';
import { Troubles } from './Troubles.tsx';
import { typedText } from './typed-text.ts';
import { Unanswered } from './Unanswered.tsx';
import { UndoNotice } from './UndoNotice.tsx';
import { VersionNotice } from './VersionNotice.tsx';

const sizes = { min: 9, max: 24 };

/** The terminals of the hosts, one tab each, and the transcript of their commands. */
export function Terminals({ t, children }: { t: Messages; children?: ComponentChildren }): JSX.Element {
  const { lab, hosts, terminals, layout, capabilities } = useLab();
  const { active, opened } = terminals;
  const { fontSize, wrapLines, showTranscript } = layout;
  const resizeText = (by: number): void => {
    fontSize.value = Math.max(sizes.min, Math.min(sizes.max, fontSize.value + by));
  };
  const prefixes = sharedPrefixes(hosts.map(({ name }) => name));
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
          menuLabel={t.allHosts}
          tabs={hosts.map(({ name }) => ({ id: name, label: name, prefix: prefixes.get(name) }))}
          selected={active}
          panel="screens"
          onSelect={(host) => terminals.show(host)}
          onPress={(host) => {
            if (host === active) typeOn();
            else pressed.current = true;
          }}
        />
        <span class="end needs-js">
          {capabilities.canUndo && <UndoButton t={t} />}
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
      <div class={lab.time.isPaused ? 'screens paused' : 'screens'} id="screens" role="tabpanel" aria-label={active}>
        {opened.map((host) => (
          <ScreenView key={host} host={host} hidden={host !== active} t={t} />
        ))}
        <Busy host={active} t={t} />
        {lab.snapshot && <SnapshotRows host={active} t={t} />}
        <Transcript t={t} />
        <Troubles t={t} />
      </div>
      <Unanswered host={active} t={t} />
      <UndoNotice t={t} />
      <VersionNotice t={t} />
      {children}
    </section>
  );
}

/** Covers the terminal while the lab is restored or prepared, and shows the keys that wait for it. */
function Busy({ host, t }: { host: string; t: Messages }): JSX.Element | null {
  const { lab, terminals } = useLab();
  const { phase, header } = lab;
  const typed = typedText(terminals.queuedKeys(host));
  const keys = !lab.snapshot && <span class="keys">{typed}</span>;
  if (phase.is === 'preparing')
    return (
      <p class="preparing">
        {t.preparing}
        {keys}
      </p>
    );
  if (phase.is !== 'replaying') return null;
  const done = ((lab.clock.value?.now ?? header.start) - header.start) / Math.max(phase.until - header.start, 1);
  return (
    <p class={lab.run?.origin === 'rewind' && typed === '' ? 'preparing rewinding' : 'preparing'} role="status">
      {lab.run?.hasWork ? t.replaying : t.starting}{' '}
      <span aria-hidden="true">{Math.floor(100 * Math.min(1, done))} %</span>
      {keys}
    </p>
  );
}

/** The keys that control the terminal, always visible. */
export function TerminalFoot({ t }: { t: Messages }): JSX.Element {
  const { layout } = useLab();
  return (
    <div class="termfoot hide-s">
      <span>
        <kbd>Esc</kbd> {t.leave.then} <kbd>Tab</kbd> {t.leave.does}
      </span>
      <span>
        <kbd>Ctrl C</kbd> {t.copies}
      </span>
      <span class="grow" />
      <button type="button" class="link" onClick={() => (layout.showShortcuts.value = true)}>
        <kbd>?</kbd> {t.shortcuts}
      </button>
    </div>
  );
}
