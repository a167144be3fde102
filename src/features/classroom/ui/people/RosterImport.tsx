import { useRef, useState } from 'preact/hooks';
import type { JSX } from 'preact';
import { fill, type Locale } from '../../../../ui/words/index.ts';
import type { RosterOutcome } from '../../model/people.ts';
import { maxRosterBytes, RosterError } from '../../model/roster/error.ts';
import type { Roster } from '../../model/roster/read.ts';
import { rosterWords } from '../../words/index.ts';
import type { BoardState } from '../state/board.ts';
import { problemText } from '../state/use-request.ts';
import { detailsOf } from './describe.ts';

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
  const [preview, setPreview] = useState<Roster & { outcomes: RosterOutcome[] }>();
  /** The positions of the people whom the teacher has unticked. */
  const [leftOut, setLeftOut] = useState<readonly number[]>([]);
  const ticked = <T,>(all: readonly T[]): T[] => all.filter((_, i) => !leftOut.includes(i));
  const [problem, setProblem] = useState('');
  const [isBusy, setBusy] = useState(false);
  const details = useRef<HTMLDetailsElement>(null);
  const attempt = (work: () => Promise<void>): void => {
    if (isBusy) return;
    setBusy(true);
    setProblem('');
    void work()
      .catch((error: unknown) =>
        setProblem(
          error instanceof RosterError
            ? fill(w.faults[error.fault], error.details)
            : problemText(error, locale, w.refused),
        ),
      )
      .then(() => setBusy(false));
  };
  const show = (source: Blob): void =>
    attempt(async () => {
      setPreview(undefined);
      setLeftOut([]);
      if (source.size > maxRosterBytes) throw new RosterError('tooLarge');
      const { readRoster } = await import('../../model/roster/read.ts');
      const roster = readRoster(new Uint8Array(await source.arrayBuffer()));
      setPreview({ ...roster, outcomes: await board.request('roster', { people: roster.people, preview: true }) });
    });
  const close = (result: string): void => {
    setPreview(undefined);
    setPasted('');
    details.current?.removeAttribute('open');
    onDone(result);
  };
  const confirm = ({ people }: Roster): void =>
    attempt(async () =>
      close(
        fill(w.imported, { n: countNew(await board.request('roster', { people: ticked(people), preview: false })) }),
      ),
    );
  return (
    <details ref={details} class="roster">
      <summary>{w.importRoster}</summary>
      <div class="fields">
        <p>{w.rosterHelp}</p>
        <label>
          <span>{w.file}</span>
          <input
            type="file"
            onChange={({ currentTarget: input }) => {
              if (input.files?.[0]) show(input.files[0]);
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
              setPreview(undefined);
            }}
          />
        </label>
        <button type="button" class="btn" aria-disabled={isBusy} onClick={() => show(new Blob([pasted]))}>
          {w.preview}
        </button>
        <p role="alert" class="warn">
          {problem}
        </p>
        <p role="status">
          {preview && fill(w.found, { n: preview.people.length, added: countNew(ticked(preview.outcomes)) })}
        </p>
        {preview && (
          <>
            {preview.skipped.length > 0 && (
              <p>{fill(w.skipped, { rows: preview.skipped.map(({ row, text }) => `${row} (${text})`).join(', ') })}</p>
            )}
            <table class="people-table" aria-label={w.preview}>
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
                      <label class="tick">
                        <input
                          type="checkbox"
                          checked={!leftOut.includes(i)}
                          onChange={({ currentTarget }) =>
                            setLeftOut(currentTarget.checked ? leftOut.filter((n) => n !== i) : [...leftOut, i])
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
            <div class="row wrapping">
              <button type="button" class="btn primary" aria-disabled={isBusy} onClick={() => confirm(preview)}>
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
