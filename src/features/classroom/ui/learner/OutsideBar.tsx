import type { JSX } from 'preact';
import { pageAddress } from '../../../../ui/layout/site-root.ts';
import type { Locale } from '../../../../ui/words/index.ts';
import { markWords } from '../../words/index.ts';
import * as css from '../class.module.css';

/** Warns that a lesson is homework in a class that the browser has left. */
export function OutsideBar({ locale, code }: { locale: Locale; code: string }): JSX.Element {
  const w = markWords[locale];
  return (
    <section class={css.classBar} aria-label={w.homework}>
      <p class={css.warn}>
        {w.outside} <a href={pageAddress(`join/#${code}`)}>{w.backToClass}</a>
      </p>
    </section>
  );
}
