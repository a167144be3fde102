import type { JSX } from 'preact';
import type { Locale } from '../../../../ui/words/index.ts';
import { classWords } from '../../words/index.ts';
import { TeacherText } from '../../../plans/ui/slides/TeacherText.tsx';
import * as css from '../class.module.css';

/** The hints that a teacher prepared with a class link. */
export function LinkBar({ locale, hints }: { locale: Locale; hints: readonly string[] }): JSX.Element {
  const w = classWords[locale];
  return (
    <section class={css.classBar} aria-label={w.hint}>
      <details>
        <summary>{w.hint}</summary>
        <ol>
          {hints.map((hint) => (
            <li key={hint}>
              <TeacherText text={hint} />
            </li>
          ))}
        </ol>
      </details>
    </section>
  );
}
