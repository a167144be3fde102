import { useMemo, useRef, useState } from 'preact/hooks';
import type { JSX } from 'preact';
import { fill, type Locale } from '../../../../ui/words/index.ts';
import type { RosterOutcome } from '../../model/people.ts';
import { hasNames } from '../../model/roster/columns.ts';
import { legacyEncodings, type LegacyEncoding } from '../../model/roster/encodings.ts';
import { RosterError } from '../../model/roster/error.ts';
import type { Roster } from '../../model/roster/read.ts';
import { rosterWords } from '../../words/index.ts';
import type { BoardState } from '../state/board.ts';
import { RosterDraft } from '../state/roster-draft.ts';
import { problemText } from '../state/use-request.ts';
import { detailsOf } from './describe.ts';
import { SheetLayout } from './SheetLayout.tsx';
import * as formsCss from '../../../../ui/controls/forms.module.css';
import * as marksCss from '../marks/marks.module.css';
import * as css from './people.module.css';

const countNew = (outcomes: readonly RosterOutcome[]): number =>
  outcomes.filter(({ status }) => status === 'new').length;

/** Reads a roster from a file or pasted cells, and shows what it would change before it does. */
export function RosterImport({
  locale,
  board,
  onDone,
}: {
  locale: Locale;
  board: BoardState;
  onDone: (result: string) => void;
}): JSX.Element {
  const w = rosterWords[locale];
  const [pasted, setPasted] = useState('');
  const draft = useMemo(() => new RosterDraft((name, body) => board.request(name, body)), [board]);
  const [preview, leftOut, failure] = [draft.preview.value, draft.leftOut.value, draft.failure.value];
  const { sheets = [], layouts = [] } = draft.source.value ?? {};
  const legacy = draft.legacy.value;
  const [isBusy, setBusy] = useState(false);
  const details = useRef<HTMLDetailsElement>(null);
  const inSheet = (name: string, text: string): string => (sheets.length > 1 && name ? `${name}: ${text}` : text);
  const problem =
    failure instanceof RosterError
      ? inSheet(failure.sheet, fill(w.faults[failure.fault], failure.details))
      : failure !== undefined && problemText(failure, locale, w.refused);
  const unread = sheets.filter((_, i) => !layouts[i]!.isIncluded).map(({ name }) => name);
  const unnamed = sheets.find((_, i) => layouts[i]!.isIncluded && !hasNames(layouts[i]!.columns));
  const close = (result: string): void => {
    draft.clear();
    setPasted('');
    details.current?.removeAttribute('open');
    onDone(result);
  };
  const confirm = async (roster: Roster): Promise<void> => {
    if (isBusy) return;
    setBusy(true);
    try {
      close(fill(w.imported, { n: countNew(await draft.import(roster)) }));
    } catch (error) {
      draft.failure.value = error;
    }
    setBusy(false);
  };
  return (
    <details ref={details} class={css.roster}>
      <summary>{w.importRoster}</summary>
      <div class={formsCss.fields}>
        <p>{w.rosterHelp}</p>
        <label>
          <span>{w.file}</span>
          <input
            type="file"
            onChange={({ currentTarget: input }) => {
              if (input.files?.[0]) void draft.open(input.files[0]);
              // The teacher may correct the file and choose it again.
              input.value = '';
            }}
          />
        </label>
        <label>
          <span>{w.paste}</span>
          <textarea
            rows={4}
            spellcheck={false}
            value={pasted}
            onInput={(event) => {
              setPasted(event.currentTarget.value);
              draft.clear();
            }}
          />
        </label>
        <button type="button" class="btn" onClick={() => void draft.open(new Blob([pasted]))}>
          {w.preview}
        </button>
        <p role="alert" class={css.warn}>
          {draft.question ? inSheet(unnamed?.name ?? '', w[draft.question]) : problem}
        </p>
        {legacy && (
          <label>
            <span>{w.encoding}</span>
            <select
              value={legacy.encoding ?? ''}
              onChange={(event) => void draft.open(legacy.file, event.currentTarget.value as LegacyEncoding)}
            >
              <option value="" disabled>
                {w.chooseEncoding}
              </option>
              {legacyEncodings.map((encoding) => (
                <option key={encoding} value={encoding}>
                  {w.encodings[encoding]}
                </option>
              ))}
            </select>
          </label>
        )}
        {sheets.map((sheet, i) => (
          <SheetLayout
            key={i}
            {...{ locale, sheet }}
            layout={layouts[i]!}
            isOneOfMany={sheets.length > 1}
            onChange={(layout) => void draft.setLayout(i, layout)}
          />
        ))}
        <p role="status">
          {preview && fill(w.found, { n: preview.people.length, added: countNew(draft.ticked(preview.outcomes)) })}
        </p>
        {preview && (
          <>
            {unread.length > 0 && <p class={marksCss.caution}>{fill(w.unreadSheets, { names: unread.join(', ') })}</p>}
            {preview.skipped.length > 0 && (
              <p>
                {fill(w.skipped, {
                  rows: preview.skipped.map(({ sheet, row, text }) => inSheet(sheet, `${row} (${text})`)).join(', '),
                })}
              </p>
            )}
            <table class={css.peopleTable} aria-label={w.preview}>
              <thead>
                <tr>
                  {[w.name, w.details, w.change].map((title) => (
                    <th key={title} scope="col">
                      {title}
                    </th>
                  ))}
                </tr>
              </thead>
              <tbody>
                {preview.outcomes.map(({ status, name }, i) => (
                  <tr key={`${status} ${name}`}>
                    <th scope="row">
                      <label class={formsCss.tick}>
                        <input
                          type="checkbox"
                          checked={!leftOut.includes(i)}
                          onChange={({ currentTarget }) =>
                            (draft.leftOut.value = currentTarget.checked
                              ? leftOut.filter((n) => n !== i)
                              : [...leftOut, i])
                          }
                        />
                        {[...new Set([preview.people[i]!.name, name])].join(' → ')}
                      </label>
                    </th>
                    <td>{detailsOf(preview.people[i]!)}</td>
                    <td>{leftOut.includes(i) ? w.leftOut : w.outcomes[status]}</td>
                  </tr>
                ))}
              </tbody>
            </table>
            <div class={`row ${formsCss.wrapping}`}>
              <button type="button" class="btn primary" aria-disabled={isBusy} onClick={() => void confirm(preview)}>
                {w.importNow}
              </button>
              <button type="button" class="btn" onClick={() => close(w.notImported)}>
                {w.cancel}
              </button>
            </div>
          </>
        )}
      </div>
    </details>
  );
}
