import { useEffect, useRef } from 'preact/hooks';
import type { RefObject } from 'preact';
import { keepRehearsal, type KeptRehearsal } from '../../state/kept-rehearsal.ts';
import { holdPlace } from './hold-place.ts';

/**
 * Keeps a rehearsal for the rest of the tab's life when the visitor leaves the page. On their way back, opens the parts
 * that were open, and scrolls to where they were.
 *
 * @param kept what the form began with
 * @param now what it holds
 * @returns a function that keeps it at once, for labs that open without leaving the page
 */
export function useKept(
  section: RefObject<HTMLElement>,
  kept: KeptRehearsal | undefined,
  now: Pick<KeptRehearsal, 'fields' | 'done'>,
): () => void {
  const partsOf = (): HTMLDetailsElement[] => [...section.current!.querySelectorAll('details')];
  const keep = useRef(() => undefined as void);
  keep.current = () =>
    keepRehearsal({
      ...now,
      open: partsOf().map(({ open }) => open),
      top: section.current!.getBoundingClientRect().top,
    });
  useEffect(() => {
    const leave = (): void => keep.current();
    addEventListener('pagehide', leave);
    return () => removeEventListener('pagehide', leave);
  }, []);
  useEffect(() => {
    if (!kept) return undefined;
    partsOf().forEach((part, i) => {
      part.open = kept.open[i] ?? part.open;
    });
    const [way] = performance.getEntriesByType('navigation') as PerformanceNavigationTiming[];
    return kept.done && way?.type !== 'navigate' ? holdPlace(section.current!, kept.top) : undefined;
  }, [kept]);
  // The browser would scroll before the report is there.
  useEffect(() => {
    history.scrollRestoration = now.done ? 'manual' : 'auto';
  }, [now.done]);
  return () => keep.current();
}
