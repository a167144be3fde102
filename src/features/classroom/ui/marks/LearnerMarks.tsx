import { useRef, useState } from 'preact/hooks';
import type { JSX } from 'preact';
import { fill, type Locale } from '../../../../ui/words/index.ts';
import { gradeText } from '../../../on-call/model/shift/marks.ts';
import { shiftOf, type Assignment, type GradebookRow } from '../../model/marks/assignments.ts';
import { entryOf, outOf, type Moment } from '../../model/marks/entry.ts';
import { markWords } from '../../words/index.ts';
import { detailsOf } from '../people/describe.ts';
import type { BoardState } from '../state/board.ts';
import { momentText } from '../term/dates.ts';
import { ExtensionForm, OverrideForm, type AdjustmentChange } from './AdjustmentForms.tsx';
import { scoreText, statusText } from './mark-text.ts';
import { WorkLab, type OpenedWork } from './WorkLab.tsx';
import { WorkPanel } from './WorkPanel.tsx';
import * as formsCss from '../../../../ui/controls/forms.module.css';
import * as css from './marks.module.css';

interface Props {
  readonly locale: Locale;
  readonly board: BoardState;
  readonly row: GradebookRow;
  readonly moment: Moment;
  /** When the class ends. */
  readonly endsAt: number | undefined;
  readonly onAdjust: (item: string, change: AdjustmentChange) => Promise<void>;
}

/** Everything that is known about one person's marks, with the ways to correct them. */
export function LearnerMarks({ assignments, ...props }: Props & { assignments: readonly Assignment[] }): JSX.Element {
  const { locale, row } = props;
  const [work, setWork] = useState<OpenedWork>();
  const isUnconfirmed = assignments.some((each) => {
    const { mark, override } = entryOf(row, each);
    return mark?.unconfirmed && !override;
  });
  return (
    <>
      <p class="mute">{detailsOf(row)}</p>
      <ul class={css.assignments}>
        {assignments.map((assignment) => (
          <Item key={assignment.item} {...props} assignment={assignment} onOpenLab={setWork} />
        ))}
      </ul>
      {isUnconfirmed && <p>{markWords[locale].unconfirmedHelp}</p>}
      {work && <WorkLab {...{ locale, work }} name={row.name} onClose={() => setWork(undefined)} />}
    </>
  );
}

function Item({
  locale,
  board,
  row,
  moment,
  endsAt,
  onAdjust,
  assignment,
  onOpenLab,
}: Props & { assignment: Assignment; onOpenLab: (work: OpenedWork) => void }): JSX.Element {
  const w = markWords[locale];
  const [open, setOpen] = useState<'changeMark' | 'extend'>();
  const [showsWork, setShowsWork] = useState(false);
  const buttons = useRef<HTMLDivElement>(null);
  const entry = entryOf(row, assignment);
  const { item, title, mark, override } = entry;
  // A shift has a lab for each incident, whose results are listed already.
  const hasLab = shiftOf(item) === undefined;
  const onSave = async (change: AdjustmentChange): Promise<void> => {
    await onAdjust(item, change);
    buttons.current?.querySelector<HTMLElement>('[aria-expanded="true"]')?.focus();
    setOpen(undefined);
  };
  const opener = (form: NonNullable<typeof open>): JSX.Element => (
    <button
      type="button"
      class="btn s"
      aria-label={`${w[form]}: ${title[locale]}`}
      aria-expanded={open === form}
      onClick={() => {
        setOpen(open === form ? undefined : form);
        if (form === 'changeMark' && open !== form) setShowsWork(true);
      }}
    >
      {w[form]}
    </button>
  );
  const overridden = override && (override.score === 'excused' ? w.excused : `${override.score} / ${outOf(entry)}`);
  return (
    <li>
      <b>{title[locale]}</b>
      <span class="num">{overridden ?? (mark && scoreText(entry, mark))}</span>
      <small aria-live="polite">{statusText(entry, moment, w)}</small>
      {mark?.received !== undefined && <small>{fill(w.received, { date: momentText(mark.received) })}</small>}
      {mark?.grades?.map((grade, i) => (
        <small key={i}>{`${i + 1}. ${gradeText(grade, locale)}`}</small>
      ))}
      <div class={`row ${formsCss.wrapping}`} ref={buttons}>
        {board.canLead && opener('changeMark')}
        {board.canLead && assignment.due !== undefined && opener('extend')}
        {hasLab && (
          <button
            type="button"
            class="btn s"
            aria-label={`${w.work.show}: ${title[locale]}`}
            aria-expanded={showsWork}
            onClick={() => setShowsWork(!showsWork)}
          >
            {w.work.show}
          </button>
        )}
      </div>
      {open === 'changeMark' && <OverrideForm {...{ locale, entry, onSave }} />}
      {open === 'extend' && assignment.due !== undefined && (
        <ExtensionForm {...{ locale, entry, endsAt, onSave }} classDue={assignment.due} />
      )}
      {hasLab && showsWork && <WorkPanel {...{ locale, board, assignment }} learner={row.id} onOpen={onOpenLab} />}
    </li>
  );
}
