import { useRef } from 'preact/hooks';
import type { JSX } from 'preact';
import type { StoredDraft } from '../../../../client/storage/stored-draft.ts';
import { savedTime } from '../../../../ui/storage/saved-time.ts';
import { fill, type Locale } from '../../../../ui/words/index.ts';
import { workshopWords } from '../../words/index.ts';
import * as css from '../workshop.module.css';

interface Props {
  locale: Locale;
  stored: StoredDraft;
  titleOf: (text: string) => string;
  onOpen: (text: string) => void;
}

/** The drafts that another one has replaced, to open or delete. */
export function EarlierDrafts({ locale, stored, titleOf, onOpen }: Props): JSX.Element | null {
  const w = workshopWords[locale].earlier;
  const summary = useRef<HTMLElement>(null);
  const drafts = stored.earlier.value;
  if (drafts.length === 0) return null;
  return (
    <details class={css.earlierDrafts}>
      <summary ref={summary}>{fill(w.title, { n: drafts.length })}</summary>
      <ul>
        {drafts.map((draft) => {
          const name = [titleOf(draft.text), savedTime(draft.time, locale)].filter(Boolean).join(' · ');
          const actions = {
            open: () => onOpen(draft.text),
            delete: () => confirm(fill(w.confirmDelete, { name })) && stored.discard(draft),
          };
          return (
            <li key={draft.key} class="row">
              <span class="grow">{name}</span>
              {(['open', 'delete'] as const).map((action) => (
                <button
                  key={action}
                  type="button"
                  class="btn s quiet"
                  aria-label={`${w[action]}: ${name}`}
                  onClick={() => {
                    // The row is about to disappear.
                    summary.current!.focus();
                    void actions[action]();
                  }}
                >
                  {w[action]}
                </button>
              ))}
            </li>
          );
        })}
      </ul>
    </details>
  );
}
