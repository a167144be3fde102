import { useEffect } from 'preact/hooks';
import type { JSX } from 'preact';
import { Icon } from '../../controls/icons.tsx';
import type { Messages } from '../../words/index.ts';
import { useLab } from '../context.tsx';

/** Says that the clock is resting, and keeps it running when pressed. A lab only rests on a page that has this sign. */
export function RestSign({ t }: { t: Messages }): JSX.Element | null {
  const { lab } = useLab();
  useEffect(() => {
    lab.time.keepRunning('page', false);
    return () => lab.time.keepRunning('page', true);
  }, [lab]);
  if (!lab.isResting) return null;
  const keepRunning = (button: HTMLElement): void => {
    lab.time.keepRunning('learner', true);
    // The button is about to go away, and would take the focus with it.
    button.closest('.time')!.querySelector<HTMLElement>('.more-menu > button')?.focus();
  };
  return (
    <div class="resting">
      <button
        type="button"
        class="btn s quiet"
        aria-label={`${t.resting}. ${t.aboutResting}`}
        title={t.aboutResting}
        onClick={({ currentTarget }) => keepRunning(currentTarget)}
      >
        <Icon name="asleep" size={14} />
        <span>{t.resting}</span>
      </button>
    </div>
  );
}
