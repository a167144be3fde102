import type { JSX } from 'preact';
import { parseEarlierKey } from '../../../client/storage/saved-lab.ts';
import { chooseLabsToDelete } from '../../storage/choose-labs-to-delete.tsx';
import { savedTime } from '../../storage/saved-time.ts';
import type { Messages } from '../../words/index.ts';
import { timelineWords } from '../../words/sections/timeline.ts';
import { useLab } from '../context.tsx';
import { earlierInWords } from './earlier-lab-words.ts';
import * as css from './time.module.css';

/** The part of the time bar's menu that leads back to earlier labs. */
export default function EarlierLabs(_: { t: Messages }): JSX.Element {
  const page = useLab();
  const { earlier: label, deleteLabs } = timelineWords[page.locale];
  return (
    <>
      <div class={css.earlier} role="group" aria-label={label}>
        <p aria-hidden="true">{label}</p>
        {page.timeline.earlierLabs.map((earlier) => (
          <button type="button" key={earlier.key} class="btn quiet" onClick={() => page.lab.switchTo(earlier)}>
            {earlierInWords(page, earlier)} <small>{savedTime(parseEarlierKey(earlier.key)!.saved, page.locale)}</small>
          </button>
        ))}
      </div>
      <button type="button" class="btn quiet" onClick={() => chooseLabsToDelete(page)}>
        {deleteLabs}
      </button>
    </>
  );
}
