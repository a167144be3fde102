import { useEffect, useRef, useState } from 'preact/hooks';
import type { JSX } from 'preact';
import { toCsv } from '../../../../text/csv.ts';
import { copyText } from '../../../../ui/controls/clipboard.ts';
import { saveFile } from '../../../../ui/controls/save-file.ts';
import { fill, type Locale } from '../../../../ui/words/index.ts';
import type { LinkTokens } from '../../model/people.ts';
import { personalLink } from '../../model/personal-link.ts';
import type { LearnerRow } from '../../model/protocol.ts';
import { classWords, markWords, peopleWords, rosterWords } from '../../words/index.ts';
import { useInvitation } from '../board/settings/Invitation.tsx';
import type { BoardState } from '../state/board.ts';
import { problemText } from '../state/use-request.ts';
import { CopyLink } from './CopyLink.tsx';
import { detailsOf } from './describe.ts';
import { PersonDialog, type Task } from './PersonDialog.tsx';
import { RosterImport } from './RosterImport.tsx';
import * as css from './people.module.css';

/** The teacher's list of everyone in a class, with their personal links. */
export function People({ locale, board }: { locale: Locale; board: BoardState }): JSX.Element {
  const w = rosterWords[locale];
  const { code } = board.teacher;
  const { root, isOnlyHere } = useInvitation(code);
  const { compare } = new Intl.Collator(locale, { numeric: true });
  const rows = board.rows.value.filter(({ teacher }) => !teacher).sort((a, b) => compare(a.name, b.name));
  const [open, setOpen] = useState<{ task: Task; row: LearnerRow }>();
  const [said, setSaid] = useState<{ text: string; link?: string; takesFocus?: boolean }>();
  const status = useRef<HTMLParagraphElement>(null);
  useEffect(() => {
    if (said?.takesFocus) status.current?.focus();
  }, [said]);
  // Links are fetched for each use, because another board may have replaced one.
  const withLinks = (use: (linkOf: (row: LearnerRow) => string) => Promise<void> | void): void =>
    void board
      .request<LinkTokens>('links')
      .then((tokens) =>
        use(({ id }) => (tokens[id] ? personalLink(root, document.documentElement.lang, tokens[id]) : '')),
      )
      .catch((error: unknown) => setSaid({ text: problemText(error, locale, w.refused) }));
  const copy = (row: LearnerRow): void =>
    withLinks(async (linkOf) => {
      const [link, { name }] = [linkOf(row), row];
      // Safari may refuse to copy once a request has come between the click and the copying.
      setSaid(
        (await copyText(link))
          ? { text: fill(w.linkCopied, { name }) }
          : { text: fill(w.linkOf, { name }), link, takesFocus: true },
      );
    });
  const saveAll = (): void =>
    withLinks((linkOf) => {
      const lines = rows.map((row) => [
        row.realName ?? row.name,
        row.identity?.studentId ?? '',
        row.identity?.email ?? '',
        linkOf(row),
        row.identity?.section ?? '',
      ]);
      saveFile(
        `${code}-links.csv`,
        toCsv([[w.name, w.studentId, w.email, w.link, markWords[locale].section], ...lines]),
        'text/csv',
      );
      setSaid({ text: w.linksSaved });
    });
  const time = new Intl.DateTimeFormat(document.documentElement.lang, { dateStyle: 'medium', timeStyle: 'short' });
  const action = (label: string, row: LearnerRow, onClick: () => void): JSX.Element => (
    <button key={label} type="button" class="btn s quiet" aria-label={`${label}: ${row.name}`} onClick={onClick}>
      {label}
    </button>
  );
  const isOffered = { rename: board.canLead, merge: board.canLead && rows.length > 1, replace: true, remove: true };
  const tasks = (['rename', 'merge', 'replace', 'remove'] as const).filter((task) => isOffered[task]);
  return (
    <div class={css.peopleTab}>
      <p>{rows.length > 0 ? w.intro : w.nobody}</p>
      {isOnlyHere && <p class={css.warn}>{classWords[locale].onlyHere}</p>}
      {board.canLead && <RosterImport {...{ locale, board }} onDone={(text) => setSaid({ text, takesFocus: true })} />}
      {rows.length > 0 && (
        <button type="button" class="btn" onClick={saveAll}>
          {w.saveLinks}
        </button>
      )}
      {rows.length > 0 && (
        <table class={css.peopleTable}>
          <caption>{fill(w.count, { n: rows.length })}</caption>
          <thead>
            <tr>
              {[w.name, w.details, w.lastSeen, w.actions].map((title) => (
                <th key={title} scope="col">
                  {title}
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {rows.map((row) => (
              <tr key={row.id}>
                <th scope="row">{row.name}</th>
                <td>{detailsOf(row)}</td>
                <td>{row.seen === 0 ? w.neverSeen : time.format(row.seen)}</td>
                <td>
                  {action(peopleWords[locale].copyLink, row, () => copy(row))}
                  {tasks.map((task) => action(w[task].action, row, () => setOpen({ task, row })))}
                </td>
              </tr>
            ))}
          </tbody>
        </table>
      )}
      <div class={css.peopleStatus}>
        <p role="status" tabIndex={-1} ref={status}>
          {said?.text}
        </p>
        {said?.link && <CopyLink key={said.link} w={peopleWords[locale]} link={said.link} />}
      </div>
      {open && (
        <PersonDialog
          {...{ locale, board, rows, ...open }}
          onClose={(text) => {
            setOpen(undefined);
            // After these two, the button that had the focus is gone with its row.
            if (text !== '') setSaid({ text, takesFocus: open.task === 'merge' || open.task === 'remove' });
          }}
        />
      )}
    </div>
  );
}
