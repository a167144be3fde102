import type { JSX } from 'preact';
import { fill, type Locale } from '../../../../ui/words/index.ts';
import { markWords } from '../../words/index.ts';
import { dateText } from './dates.ts';
import * as marksCss from '../marks/marks.module.css';

interface Props {
  readonly locale: Locale;
  readonly due: number | null | undefined;
  readonly endsAt: number | undefined;
}

/** Warns of a deadline that comes after the class has ended. */
export function DueAfterEnd({ locale, due, endsAt = Infinity }: Props): JSX.Element | null {
  if (!due || due <= endsAt) return null;
  return (
    <p role="status" class={marksCss.caution}>
      {fill(markWords[locale].dueAfterLastDay, { due: dateText(due), date: dateText(endsAt) })}
    </p>
  );
}
