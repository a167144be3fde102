import { useId, useState } from 'preact/hooks';
import type { JSX } from 'preact';
import { fill, type Locale } from '../../../../ui/words/index.ts';
import { lastDeadline } from '../../model/marks/entry.ts';
import { longestTerm, usualEnd } from '../../model/term.ts';
import { termWords } from '../../words/index.ts';
import { useGradebook } from '../marks/use-gradebook.ts';
import type { BoardState } from '../state/board.ts';
import { useServerInfo } from '../state/server-info.ts';
import { useRequest } from '../state/use-request.ts';
import { dateValue, endOfMinute } from './dates.ts';
import { DueAfterEnd } from './DueAfterEnd.tsx';
import { LastDayField } from './LastDayField.tsx';
import { TermText } from './TermText.tsx';
import * as formsCss from '../../../../ui/controls/forms.module.css';

interface Props {
  readonly locale: Locale;
  readonly board: BoardState;
}

/** Says when a class ends and when it's deleted, and lets the teacher change both. */
export function TermSettings({ locale, board }: Props): JSX.Element | null {
  const w = termWords[locale];
  const [typed, setTyped] = useState<string>();
  const { problem, run } = useRequest(locale);
  const book = useGradebook(board).answer;
  const maxDays = useServerInfo()?.maxDays ?? longestTerm;
  const { settings, term } = board.news.value ?? {};
  if (!settings || !term) return null;
  const [now, hasEnded] = [board.serverTime.peek(), board.isReadOnly.value];
  const value =
    typed ?? dateValue(hasEnded ? Math.min(usualEnd(maxDays, now), term.deleteAt ?? Infinity) : term.endsAt);
  const save = (event: Event): void => {
    event.preventDefault();
    run(() => board.request('term', { endsAt: endOfMinute(value) }));
  };
  return (
    <>
      <form class={formsCss.fields} onSubmit={save}>
        <h2>{w.heading}</h2>
        <p role="status">
          <TermText {...{ locale, term, hasEnded }} />{' '}
          {settings.endsAt === undefined && !hasEnded && fill(w.endsWhenIdle, { n: settings.keepDays })}
        </p>
        <LastDayField {...{ locale, now, maxDays, value }} onInput={setTyped} />
        <DueAfterEnd
          locale={locale}
          due={book && lastDeadline(book)}
          endsAt={typed ? endOfMinute(typed) : term.endsAt}
        />
        {problem && <p role="alert">{problem}</p>}
        <button class="btn">{hasEnded ? w.reopen : w.saveDate}</button>
      </form>
      <DeletionDay {...{ locale, board }} deleteAt={term.deleteAt} earliest={Math.max(term.endsAt, now)} />
    </>
  );
}

function DeletionDay(props: Props & { deleteAt: number | undefined; earliest: number }): JSX.Element {
  const { locale, board, deleteAt, earliest } = props;
  const w = termWords[locale];
  const [typed, setTyped] = useState<string>();
  const { problem, run } = useRequest(locale);
  const help = useId();
  const value = typed ?? (deleteAt === undefined ? '' : dateValue(deleteAt));
  const save = (time: number | null): void =>
    run(() => board.request('term', { deleteAt: time }).then(() => setTyped(undefined)));
  return (
    <form
      class={formsCss.fields}
      onSubmit={(event) => {
        event.preventDefault();
        save(endOfMinute(value));
      }}
    >
      <div class={formsCss.field}>
        <label>
          <span>{w.deletionDay}</span>
          <input
            type="date"
            required
            min={dateValue(earliest)}
            max="2999-01-01"
            aria-describedby={help}
            value={value}
            onInput={(event) => setTyped(event.currentTarget.value)}
          />
        </label>
        <small id={help}>{w.deletionDayHelp}</small>
      </div>
      {problem && <p role="alert">{problem}</p>}
      <div class={`row ${formsCss.wrapping}`}>
        <button class="btn">{w.scheduleDeletion}</button>
        {deleteAt !== undefined && (
          <button type="button" class="btn quiet" onClick={() => save(null)}>
            {w.cancelDeletion}
          </button>
        )}
      </div>
    </form>
  );
}
