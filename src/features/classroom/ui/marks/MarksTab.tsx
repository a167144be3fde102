import { useComputed } from '@preact/signals';
import { useMemo, useRef, useState } from 'preact/hooks';
import type { JSX } from 'preact';
import { Dialog } from '../../../../ui/controls/Dialog.tsx';
import { fill } from '../../../../ui/words/index.ts';
import { commonWords } from '../../../../ui/words/sections/common.ts';
import type { Assignment } from '../../model/marks/assignments.ts';
import { classWords, markWords } from '../../words/index.ts';
import { ClassRecord } from '../board/ClassRecord.tsx';
import type { TabProps } from '../board/tab-props.ts';
import { useRequest } from '../state/use-request.ts';
import { AssignmentForm } from './AssignmentForm.tsx';
import { lastDeadline } from '../../model/marks/entry.ts';
import { DueAfterEnd } from '../term/DueAfterEnd.tsx';
import { ExportMarks } from './ExportMarks.tsx';
import { GradebookTable } from './GradebookTable.tsx';
import { HandInFiles } from './HandInFiles.tsx';
import { LearnerMarks } from './LearnerMarks.tsx';
import { LmsDelivery } from './LmsDelivery.tsx';
import { useGradebook } from './use-gradebook.ts';
import * as formsCss from '../../../../ui/controls/forms.module.css';

type Open =
  | { readonly is: 'export' }
  | { readonly is: 'learner'; readonly id: string }
  | { readonly is: 'form'; readonly edited?: Assignment };

/** Homework and the gradebook. */
export function MarksTab(tab: TabProps): JSX.Element {
  const { locale, board } = tab;
  const w = markWords[locale];
  const gradebook = useGradebook(board);
  const book = gradebook.answer;
  const [open, setOpen] = useState<Open>();
  const { problem, run } = useRequest(locale);
  const assignButton = useRef<HTMLButtonElement>(null);
  // This only moves when a due date passes, so that the clock doesn't redraw the table every second.
  const now = useComputed(() => {
    const { assignments = [], rows = [] } = gradebook.answer ?? {};
    return [...assignments, ...rows.flatMap(({ adjustments = {} }) => Object.values(adjustments))].reduce(
      (latest, { due = Infinity }) => (due < board.serverTime.value ? Math.max(latest, due + 1) : latest),
      0,
    );
  }).value;
  const endsAt = useComputed(() => board.news.value?.term.endsAt).value;
  const { canLead } = board;
  const exam = board.lastingAction('shift')?.shift;
  const content = useMemo(
    () => ({
      locale,
      assignments: book?.assignments.filter(({ isWithdrawn }) => !isWithdrawn) ?? [],
      rows: book?.rows ?? [],
      moment: { now, exam },
    }),
    [locale, book, now, exam],
  );
  const table = useMemo(
    () => (
      <GradebookTable
        {...content}
        onAssignment={canLead ? (edited) => setOpen({ is: 'form', edited }) : undefined}
        onLearner={(id) => setOpen({ is: 'learner', id })}
      />
    ),
    [content, canLead],
  );
  if (!book)
    return <p role="status">{gradebook.hasFailed.value ? classWords[locale].unsent : commonWords[locale].loading}</p>;

  const { assignments, rows } = content;
  const row = rows.find(({ id }) => open?.is === 'learner' && id === open.id);
  const dialog = { locale, onClose: () => setOpen(undefined) };
  const onSaved = async (): Promise<void> => {
    await gradebook.refresh();
    setOpen(undefined);
    requestAnimationFrame(() => assignButton.current?.focus());
  };
  return (
    <>
      <div class={`row ${formsCss.wrapping}`}>
        {canLead && (
          <button type="button" class="btn primary" ref={assignButton} onClick={() => setOpen({ is: 'form' })}>
            {w.assign}
          </button>
        )}
        {assignments.length > 0 && (
          <button type="button" class="btn" onClick={() => setOpen({ is: 'export' })}>
            {w.export}
          </button>
        )}
        {canLead && (
          <p class="mute">
            {assignments.length === 0
              ? w.nothingAssigned
              : assignments.some(({ points }) => points)
                ? w.aboutPoints
                : w.about}
          </p>
        )}
      </div>
      <DueAfterEnd {...{ locale, endsAt }} due={lastDeadline(book)} />
      {book.lms && (
        <LmsDelivery
          {...{ locale, book }}
          lms={book.lms}
          request={(route, body) => board.request(route, body).then(() => gradebook.refresh())}
        />
      )}
      {assignments.length > 0 && table}
      {canLead && assignments.length < book.assignments.length && (
        <div class={`row ${formsCss.wrapping}`}>
          {w.withdrawn}
          {book.assignments
            .filter(({ isWithdrawn }) => isWithdrawn)
            .map(({ item, title }) => (
              <button
                type="button"
                class="btn s"
                key={item}
                onClick={() => run(() => board.request('assign', { item }).then(onSaved))}
              >
                {fill(w.restore, { title: title[locale] })}
              </button>
            ))}
          {problem && <p role="alert">{problem}</p>}
        </div>
      )}
      <ClassRecord {...tab} />
      {canLead && <HandInFiles {...tab} gradebook={gradebook} />}
      {canLead && open?.is === 'form' && (
        <Dialog {...dialog} title={open.edited?.title[locale] ?? w.assign}>
          <AssignmentForm {...tab} {...{ assignments, onSaved }} edited={open.edited} />
        </Dialog>
      )}
      {open?.is === 'export' && (
        <Dialog {...dialog} title={w.export}>
          <ExportMarks {...content} code={board.teacher.code} />
        </Dialog>
      )}
      {row && (
        <Dialog {...dialog} title={row.name}>
          <LearnerMarks
            {...content}
            {...{ row, endsAt, board }}
            onAdjust={(item, change) =>
              board.request('adjust', { learner: row.id, item, ...change }).then(() => gradebook.refresh())
            }
          />
        </Dialog>
      )}
    </>
  );
}
