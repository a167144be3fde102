import type { Signal } from '@preact/signals';
import type { JSX } from 'preact';
import { Icon, type IconName } from '../../controls/icons.tsx';
import { savePreference } from '../../storage/preferences.ts';
import type { Messages } from '../../words/index.ts';
import { useLab } from '../context.tsx';
import * as css from './terminal.module.css';

const sizes = { min: 9, max: 24 };

interface Props {
  t: Messages;
  hasShortcuts: boolean;
}

/** The terminal's settings, the transcript, and the list of keyboard shortcuts where the page has one. */
export function TerminalOptions({ t, hasShortcuts }: Props): JSX.Element {
  const { fontSize, wrapLines, showTranscript, showShortcuts } = useLab().layout;
  const { dataset } = document.documentElement;
  const isLight = dataset['terminal'] === 'light';
  const switchColours = (): void => savePreference('terminal', (dataset['terminal'] = isLight ? 'dark' : 'light'));
  const resize = (icon: IconName, label: string, by: number): JSX.Element => (
    <button
      type="button"
      class="btn icon s"
      aria-label={label}
      onClick={() => (fontSize.value = Math.max(sizes.min, Math.min(sizes.max, fontSize.value + by)))}
    >
      <Icon name={icon} />
    </button>
  );
  const toggle = (icon: IconName, label: string, isOn: Signal<boolean>): JSX.Element => (
    <button type="button" class="btn quiet" aria-pressed={isOn.value} onClick={() => (isOn.value = !isOn.value)}>
      <Icon name={icon} />
      {label}
    </button>
  );
  return (
    <>
      <div class={css.menuRow} role="group" aria-label={t.textSize} data-stays-open>
        <span class="grow">{t.textSize}</span>
        {resize('minus', t.smaller, -1)}
        {resize('plus', t.larger, 1)}
      </div>
      {toggle('table', t.wrap, wrapLines)}
      <button type="button" class="btn quiet" aria-pressed={isLight} onClick={switchColours}>
        <Icon name="sun" />
        {t.lightTerminal}
      </button>
      {toggle('text', t.transcript, showTranscript)}
      {hasShortcuts && (
        <button type="button" class="btn quiet hide-s" onClick={() => (showShortcuts.value = true)}>
          <Icon name="terminal" />
          {t.shortcuts}
        </button>
      )}
    </>
  );
}
