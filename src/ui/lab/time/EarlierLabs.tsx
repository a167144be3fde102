import type { JSX } from 'preact';
import type { Messages } from '../../words/index.ts';
import { timelineWords } from '../../words/sections.ts';
import { useLab } from '../context.tsx';
import { earlierInWords } from './earlier-lab-words.ts';

/** The part of the time bar's menu that leads back to earlier labs. */
export default function EarlierLabs(_: { t: Messages }): JSX.Element {
  const page = useLab();
  const { earlier: label } = timelineWords[page.locale];
  return (
    <div class="earlier" role="group" aria-label={label}>
      <p aria-hidden="true">{label}</p>
      {page.timeline.earlierLabs.map((earlier) => (
        <button type="button" key={earlier.key} class="btn quiet" onClick={() => page.lab.switchTo(earlier)}>
          {earlierInWords(page, earlier)}
        </button>
      ))}
    </div>
  );
}
