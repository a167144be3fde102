import type { JSX } from 'preact';
import { evictsStorage } from '../../../ui/storage/safari-storage.ts';
import type { Locale } from '../../../ui/words/index.ts';
import { onCallStartWords } from '../words/index.ts';
import * as css from './on-call-start.module.css';

/** Warns that this browser deletes shifts and incidents, if it does. */
export function StartSafariNote({ locale }: { locale: Locale }): JSX.Element | null {
  return evictsStorage() ? <p class={css.note}>{onCallStartWords[locale].safari}</p> : null;
}
