import type { JSX } from 'preact';
import { fill, type Locale } from '../../../../ui/words/index.ts';
import type { Term } from '../../model/protocol.ts';
import { deletionOf } from '../../model/term.ts';
import { termWords } from '../../words/index.ts';
import { dateText } from './dates.ts';

interface Props {
  readonly locale: Locale;
  readonly term: Term;
  readonly hasEnded: boolean;
}

/** Tells teachers and learners alike when their class ends, and who deletes it when. */
export function TermText({ locale, term, hasEnded }: Props): JSX.Element {
  const w = termWords[locale];
  const deletion = deletionOf(term);
  return (
    <>
      {fill(hasEnded ? w.endedOn : w.endsOn, { date: dateText(term.endsAt) })}{' '}
      {deletion ? fill(w.deletedBy[deletion.by], { date: dateText(deletion.at) }) : w.keptUntilDeleted}
    </>
  );
}
