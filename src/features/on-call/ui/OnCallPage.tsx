import { useLayoutEffect } from 'preact/hooks';
import type { ComponentChildren, JSX } from 'preact';
import { useSkipLinksWithoutLab } from '../../../ui/lab/accessibility/skip-links.ts';
import * as css from './on-call.module.css';

/** The frame of a screen without a lab. Its content has the heading. */
export function OnCallPage(props: { keywords?: string | undefined; children: ComponentChildren }): JSX.Element {
  useSkipLinksWithoutLab();
  return (
    <main class={css.onCallPage} id="text" tabIndex={-1} data-keywords={props.keywords}>
      {props.children}
    </main>
  );
}

/** Moves the focus to a screen that has replaced another one, so that the next Tab doesn't start at the top bar. */
export function useFocusOnChange(screen: unknown): void {
  useLayoutEffect(() => () => void requestAnimationFrame(() => document.getElementById('text')?.focus()), [screen]);
}
