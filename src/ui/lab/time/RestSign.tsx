import type { JSX } from 'preact';
import { Icon } from '../../controls/icons.tsx';
import type { Messages } from '../../words/index.ts';
import { useLab } from '../context.tsx';
import { typeOn } from '../terminal/enter.ts';
import * as terminalCss from '../terminal/terminal.module.css';

/** Says that the clock is resting, and keeps it running when pressed. */
export function RestSign({ t }: { t: Messages }): JSX.Element | null {
  const { lab } = useLab();
  if (!lab.isResting) return null;
  const keepRunning = (): void => {
    lab.time.keepRunning('learner', true);
    // The button is about to go away, and would take the focus with it.
    typeOn();
  };
  return (
    <button type="button" class={`btn s ${terminalCss.resting}`} title={t.aboutResting} onClick={keepRunning}>
      <Icon name="asleep" size={14} />
      {t.resting} <u>{t.keepRunning}</u>
    </button>
  );
}
