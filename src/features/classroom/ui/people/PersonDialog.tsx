import { useRef, useState } from 'preact/hooks';
import type { JSX } from 'preact';
import { Dialog } from '../../../../ui/controls/Dialog.tsx';
import { fill, type Locale } from '../../../../ui/words/index.ts';
import { personLimits } from '../../model/people.ts';
import type { LearnerRow } from '../../model/protocol.ts';
import { rosterWords } from '../../words/index.ts';
import type { BoardState } from '../state/board.ts';
import { problemText } from '../state/use-request.ts';
import { detailsOf } from './describe.ts';
import * as formsCss from '../../../../ui/controls/forms.module.css';
import * as css from './people.module.css';

const routes = { rename: 'edit-learner', merge: 'merge', replace: 'replace-link', remove: 'remove' } as const;
export type Task = keyof typeof routes;

interface Props {
  readonly locale: Locale;
  readonly board: BoardState;
  readonly task: Task;
  readonly row: LearnerRow;
  readonly rows: readonly LearnerRow[];
  /** Called with a sentence about what was done, which is empty if the teacher has canceled. */
  readonly onClose: (result: string) => void;
}

/** Asks for the details of a change to one learner, and for confirmation. */
export function PersonDialog({ locale, board, task, row, rows, onClose }: Props): JSX.Element {
  const w = rosterWords[locale];
  const result = useRef('');
  const [problem, setProblem] = useState('');
  const [isBusy, setBusy] = useState(false);
  const submit = async (form: HTMLFormElement): Promise<void> => {
    if (isBusy) return;
    setBusy(true);
    const { name = row.name, into, ...identity } = Object.fromEntries(new FormData(form)) as Record<string, string>;
    try {
      await board.request(routes[task], { learner: row.id, name, identity, into });
      result.current = fill(w[task].done, { name, into: rows.find((other) => other.id === into)?.name ?? '' });
      // Closing the dialog, unlike removing it, returns the focus to the button that opened it.
      form.closest('dialog')?.close();
    } catch (error) {
      setProblem(problemText(error, locale, w.refused));
      setBusy(false);
    }
  };
  const field = (name: 'name' | 'studentId' | 'email', value = ''): JSX.Element => (
    <label>
      <span>{w[name]}</span>
      <input
        name={name}
        defaultValue={value}
        autocomplete="off"
        required={name === 'name'}
        maxLength={name === 'name' ? personLimits.name : personLimits.detail}
      />
    </label>
  );
  return (
    <Dialog locale={locale} title={`${w[task].action}: ${row.name}`} onClose={() => onClose(result.current)}>
      <form
        class={formsCss.fields}
        onSubmit={(event) => {
          event.preventDefault();
          void submit(event.currentTarget);
        }}
      >
        <p>{fill(w[task].text, { name: row.name })}</p>
        {task === 'rename' && (
          <>
            {field('name', row.name)}
            {field('studentId', row.identity?.studentId)}
            {field('email', row.identity?.email)}
          </>
        )}
        {task === 'merge' && (
          <label>
            <span>{w.mergeInto}</span>
            <select name="into" required>
              <option value="">{w.choose}</option>
              {rows
                .filter((other) => other.id !== row.id)
                .map((other) => (
                  <option key={other.id} value={other.id}>
                    {[other.name, detailsOf(other)].filter(Boolean).join(' · ')}
                  </option>
                ))}
            </select>
          </label>
        )}
        <p role="alert" class={css.warn}>
          {problem}
        </p>
        <button class={task === 'rename' ? 'btn primary' : 'btn danger'} aria-disabled={isBusy}>
          {task === 'rename' ? w.save : w[task].action}
        </button>
      </form>
    </Dialog>
  );
}
