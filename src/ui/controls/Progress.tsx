import type { JSX } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';
import type { Locale } from '../words/index.ts';
import { commonWords } from '../words/sections/common.ts';
import * as css from './progress.module.css';

interface Props {
  locale: Locale;
  /** What is being done, for screen readers. */
  label: string;
  /** From 0 to 1. Undefined if it isn't known. */
  share?: number | undefined;
  /** Leave it out where closing the dialog or panel ends the work. */
  onCancel?: () => void;
}

/** How far some long work has come, and a way to end it. Keep it out of live regions, which would read every change. */
export function Progress({ locale, label, share, onCancel }: Props): JSX.Element {
  const element = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    const own = element.current!;
    return () => {
      // Otherwise the next Tab would start at the top of the page.
      if (!own.contains(document.activeElement)) return;
      own.parentElement!.tabIndex = -1;
      own.parentElement!.focus({ preventScroll: true });
    };
  }, []);
  return (
    <div class={css.workProgress} ref={element}>
      <progress key={share === undefined} aria-label={label} {...(share !== undefined && { value: share })} />
      {share !== undefined && (
        <span class="num" aria-hidden="true">
          {Math.floor(100 * share)} %
        </span>
      )}
      {onCancel && (
        <button type="button" class="btn s" onClick={onCancel}>
          {commonWords[locale].cancel}
        </button>
      )}
    </div>
  );
}
