import type { JSX } from 'preact';
import type { Messages } from '../../words/index.ts';
import { useLab } from '../context.tsx';

/**
 * On a phone, the commands that the step's text shows, above the input field; `command-buttons.ts` listens to their
 * buttons. Commands that the learner has to recall appear once they are revealed in the text.
 */
export function Suggestions({ t }: { t: Messages }): JSX.Element | null {
  const { lesson, layout } = useLab();
  if (!lesson || layout.phoneView.value === 'text') return null;
  const shown = `#${CSS.escape(lesson.shownStep)} [data-run]:not(details:not([open]) *)`;
  return (
    <div class="suggest only-s" role="group" aria-label={t.suggestions}>
      {[...document.querySelectorAll<HTMLElement>(shown)].map((button) => {
        const { run, host } = button.dataset;
        return (
          <button type="button" class="btn s" key={run} data-run={run} data-host={host}>
            <span>{button.closest('.cmd')?.querySelector('code')?.textContent?.split(/(\s+)/).map(unbroken)}</span>
          </button>
        );
      })}
    </div>
  );
}

const unbroken = (text: string): JSX.Element | string => (text.trim() === '' ? ' ' : <span class="w">{text}</span>);
