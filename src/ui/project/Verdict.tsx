import type { ComponentChildren, JSX } from 'preact';
import { richText } from '../controls/RichText.tsx';
import type { Locale } from '../words/index.ts';
import { projectWords } from '../words/sections/project.ts';
import * as css from './replay.module.css';

interface Props {
  locale: Locale;
  isMet: boolean;
  reason: string | undefined;
  children?: ComponentChildren;
}

/** How a drill went, above its replay. */
export function Verdict({ locale, isMet, reason, children }: Props): JSX.Element {
  const w = projectWords[locale];
  return (
    <p class={css.drillVerdict} data-state={isMet ? 'met' : 'failed'}>
      <b>{isMet ? w.passed : w.failed}</b> {reason && richText(reason)} {children}
    </p>
  );
}
