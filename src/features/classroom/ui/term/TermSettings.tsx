import { useState } from 'preact/hooks';
import type { JSX } from 'preact';
import { fill, type Locale } from '../../../../ui/words/index.ts';
import { lastDeadline } from '../../model/marks/entry.ts';
import { longestTerm } from '../../model/term.ts';
import { termWords } from '../../words/index.ts';
import { useGradebook } from '../marks/use-gradebook.ts';
import type { BoardState } from '../state/board.ts';
import { useServerInfo } from '../state/server-info.ts';
import { useRequest } from '../state/use-request.ts';
import { dateText, dateValue, endOfMinute } from './dates.ts';
import { DueAfterEnd } from './DueAfterEnd.tsx';
import { LastDayField } from './LastDayField.tsx';

/** Says when a class will be deleted, and lets the teacher change that. */
export function TermSettings({ locale, board }: { locale: Locale; board: BoardState }): JSX.Element | null {
  const w = termWords[locale];
  const [typed, setTyped] = useState<string>();
  const { problem, run } = useRequest(locale);
  const book = useGradebook(board).answer;
  const maxDays = useServerInfo()?.maxDays ?? longestTerm;
  const { settings, deleteAt } = board.news.value ?? {};
  if (!settings || deleteAt === undefined) return null;
  const value = typed ?? dateValue(deleteAt);
  const save = (event: Event): void => {
    event.preventDefault();
    run(() => board.request('term', { endsAt: endOfMinute(value) }));
  };
  return (
    <form class="fields" onSubmit={save}>
      <h2>{w.heading}</h2>
      <p role="status">
        {fill(settings.endsAt === undefined ? w.keptWhileUsed : w.keptUntil, {
          date: dateText(deleteAt),
          n: settings.keepDays,
        })}
      </p>
      <LastDayField {...{ locale, maxDays, value }} now={board.serverTime.peek()} onInput={setTyped} />
      <DueAfterEnd locale={locale} due={book && lastDeadline(book)} deleteAt={typed ? endOfMinute(typed) : deleteAt} />
      {problem && <p role="alert">{problem}</p>}
      <button class="btn">{w.saveDate}</button>
    </form>
  );
}
