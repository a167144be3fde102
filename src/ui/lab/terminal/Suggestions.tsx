import { useEffect, useRef } from 'preact/hooks';
import type { JSX } from 'preact';
import { enteredInStep, unrunCommand } from '../../lesson/goal/unrun-command.ts';
import type { Messages } from '../../words/index.ts';
import { useLab } from '../context.tsx';

/**
 * On a phone, the commands that the step's text shows, above the input field; `command-buttons.ts` listens to their
 * buttons. Commands that the learner has to recall appear once they are revealed in the text. The row scrolls to the
 * command that comes next.
 */
export function Suggestions({ t }: { t: Messages }): JSX.Element | null {
  const { lesson, layout, timeline } = useLab();
  const row = useRef<HTMLDivElement>(null);
  const isShown = lesson !== undefined && layout.phoneView.value !== 'text';
  const buttons = isShown ? commandButtonsOf(lesson.shownStep) : [];
  const lines = buttons.map(({ dataset }) => dataset['run']!);
  const next = isShown ? unrunCommand(lines, enteredInStep(timeline.moments())) : undefined;
  useEffect(() => {
    const [first, target] = [0, next ?? -1].map((i) => row.current?.children[i]?.getBoundingClientRect().left);
    if (first !== undefined && target !== undefined) row.current!.scrollTo({ left: target - first });
  }, [next, lesson?.shownStep, layout.phoneView.value]);
  if (!isShown) return null;
  return (
    <div class="suggest only-s" role="group" aria-label={t.suggestions} ref={row}>
      {buttons.map((button) => {
        const { run, host } = button.dataset;
        const block = button.closest('.cmd:not(.of-file)');
        const place = block?.querySelector('.at')?.textContent;
        const label = block?.querySelector('code')?.textContent ?? button.title;
        return (
          <button type="button" class="btn s" key={`${host} ${run}`} data-run={run} data-host={host}>
            <span>
              {place && <b>{`${place}# `}</b>}
              {label.split(/(\s+)/).map(unbroken)}
            </span>
          </button>
        );
      })}
    </div>
  );
}

const commandButtonsOf = (step: string): HTMLElement[] => [
  ...document.querySelectorAll<HTMLElement>(`#${CSS.escape(step)} [data-run]:not(details:not([open]) *)`),
];

const unbroken = (text: string): JSX.Element | string => (text.trim() === '' ? ' ' : <span class="w">{text}</span>);
