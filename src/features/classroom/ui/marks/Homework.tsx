import { useEffect, useMemo, useState } from 'preact/hooks';
import type { JSX } from 'preact';
import { Dialog } from '../../../../ui/controls/Dialog.tsx';
import { pageAddress } from '../../../../ui/layout/site-root.ts';
import { inCourse } from '../../../../ui/storage/course-storage.ts';
import { localStore } from '../../../../ui/storage/safe-store.ts';
import { fill, type Locale } from '../../../../ui/words/index.ts';
import { commonWords } from '../../../../ui/words/sections/common.ts';
import type { Entry, Homework } from '../../model/marks/assignments.ts';
import { isOver, type Moment } from '../../model/marks/entry.ts';
import { groupOf, type Group } from '../../model/marks/homework-groups.ts';
import { markWords } from '../../words/index.ts';
import { homeworkKey, homeworkOf } from '../state/homework.ts';
import type { Polled } from '../state/polled.ts';
import { momentText } from '../term/dates.ts';
import { MarkView } from './MarkView.tsx';
import * as css from './marks.module.css';

interface Props {
  readonly locale: Locale;
  readonly token: string;
}

/** The browser keeps the last answer, so that the list is there offline too. */
function useHomework(token: string, every: number): [Homework | undefined, Polled<Homework>] {
  const polled = useMemo(() => homeworkOf(token, every), [token, every]);
  const { answer } = polled;
  const key = inCourse(homeworkKey);
  useEffect(() => polled.follow(), [polled]);
  useEffect(() => void (answer && localStore.writeJson(key, answer)), [key, answer]);
  return [answer ?? (polled.hasFailed.value ? localStore.readJson(key) : undefined), polled];
}

const momentOf = ({ now, exam }: Homework): Moment => ({ now, exam: exam?.shift });

/** A learner's assignments and marks, starting with what is due first. */
export function HomeworkList({ locale, token }: Props): JSX.Element {
  const w = markWords[locale];
  const [homework, polled] = useHomework(token, 3_000);
  if (!homework) return <p role="status">{polled.hasFailed.value ? w.unavailable : commonWords[locale].loading}</p>;
  const { exam } = homework;
  const moment = momentOf(homework);
  const urgency = ({ isExam, due = Number.MAX_SAFE_INTEGER }: Entry): number => (isExam ? 0 : due);
  const list = (group: Group): JSX.Element | false => {
    const entries = homework.assignments.filter((entry) => groupOf(entry, moment) === group);
    const isToDo = group === 'toDo';
    if (isToDo) entries.sort((a, b) => urgency(a) - urgency(b));
    return (
      entries.length > 0 && (
        <>
          <h3>{w[group]}</h3>
          <ul class={css.assignments}>
            {entries.map((entry) => {
              const { item, path, title, due, override, isExam } = entry;
              return (
                <li key={item}>
                  <a href={pageAddress(path)}>{title[locale]}</a>
                  <span>
                    <MarkView {...{ w, entry, moment }} />
                  </span>
                  {override && <small>{fill(w.teacherSays, { reason: override.reason })}</small>}
                  {due !== undefined && !override && (
                    <small>
                      {fill(isToDo && isOver(entry, moment) ? w.overdue : w.due, { date: momentText(due) })}
                    </small>
                  )}
                  {isExam && isToDo && (
                    <small class={css.caution}>
                      {exam?.endsAt === undefined ? w.examNow : fill(w.examUntil, { date: momentText(exam.endsAt) })}
                    </small>
                  )}
                </li>
              );
            })}
          </ul>
        </>
      )
    );
  };
  return (
    <div class={css.homework}>
      {polled.hasFailed.value && (
        <p role="status" class={css.caution}>
          {w.outdated}
        </p>
      )}
      {list('toDo')}
      {list('done')}
      {list('closed')}
      {homework.assignments.some(({ mark, override }) => mark?.unconfirmed && !override) && <p>{w.ownUnconfirmed}</p>}
      {homework.assignments.length === 0 ? (
        <p class="mute">{w.noHomework}</p>
      ) : (
        homework.now < homework.endsAt && <p class="mute">{w.automatic}</p>
      )}
    </div>
  );
}

/** For the class bar: says how much is left to do, and opens the list. */
export function HomeworkButton({ locale, token }: Props): JSX.Element | null {
  const w = markWords[locale];
  const [homework, polled] = useHomework(token, 20_000);
  const [isOpen, setOpen] = useState(false);
  if (!homework?.assignments.some(({ isExam }) => !isExam)) return null;
  const n = homework.assignments.filter((entry) => groupOf(entry, momentOf(homework)) === 'toDo').length;
  const close = (): void => {
    setOpen(false);
    void polled.refresh();
  };
  return (
    <>
      <button type="button" class="btn s" aria-haspopup="dialog" onClick={() => setOpen(true)}>
        {n > 0 ? fill(w.homeworkCount, { n }) : w.homework}
      </button>
      {isOpen && (
        <Dialog locale={locale} title={w.homework} onClose={close}>
          <HomeworkList {...{ locale, token }} />
        </Dialog>
      )}
    </>
  );
}
