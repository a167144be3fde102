import { useEffect } from 'preact/hooks';
import type { StoredDraft } from '../../../../client/storage/stored-draft.ts';

/**
 * Shows what other tabs do to a draft, and asks before the page closes with one that isn't stored.
 * @param show must be the same function in every render
 */
export function useStoredDraft(stored: StoredDraft, show: (text: string) => void): void {
  useEffect(() => {
    const follow = (): void => {
      const text = stored.follow();
      if (text !== undefined) show(text);
    };
    follow();
    // A page in the back/forward cache hears of no changes.
    const events = ['storage', 'pageshow'];
    for (const type of events) addEventListener(type, follow);
    return () => events.forEach((type) => removeEventListener(type, follow));
  }, [stored, show]);
  const isStored = stored.isStored.value;
  useEffect(() => {
    const askBeforeLeaving = (event: Event): void => void (isStored || event.preventDefault());
    addEventListener('beforeunload', askBeforeLeaving);
    return () => removeEventListener('beforeunload', askBeforeLeaving);
  }, [isStored]);
}
