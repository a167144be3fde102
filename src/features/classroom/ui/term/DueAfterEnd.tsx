import type { JSX } from 'preact';
import { fill, type Locale } from '../../../../ui/words/index.ts';
import { markWords } from '../../words/index.ts';
import { dateText } from './dates.ts';

interface Props {
  readonly locale: Locale;
  readonly due: number | null | undefined;
  readonly deleteAt: number | undefined;
}

/** Warns of a deadline that comes after the class is deleted. */
export function DueAfterEnd({ locale, due, deleteAt = Infinity }: Props): JSX.Element | null {
  if (!due || due <= deleteAt) return null;
  return (
    <p role="status" class="caution">
      {fill(markWords[locale].dueAfterEnd, { due: dateText(due), date: dateText(deleteAt) })}
    </p>
  );
}
