import type { JSX } from 'preact';
import type { Day } from '../../../client/storage/review-history.ts';
import { fill, type Locale } from '../../../ui/words/index.ts';
import type { Agenda } from '../model/agenda.ts';
import { minutesOf, type Task } from '../model/plan.ts';
import type { PracticeTexts } from '../model/texts.ts';
import { reviewWords } from '../words/index.ts';
import { summaryOf } from './due-words.ts';
import { QuestionRow } from './QuestionRow.tsx';
import { TaskRow } from './TaskRow.tsx';
import * as css from './practice.module.css';

export interface Incident {
  readonly href: string;
  /** Whether the learner has been through one today. */
  readonly isDone: boolean;
}

interface Props {
  locale: Locale;
  siteRoot: string;
  texts: PracticeTexts;
  today: Day;
  agenda: Agenda;
  incident: Incident | undefined;
  onAnswer: () => void;
}

/** The day's tasks. Nothing here says which lesson one comes from, because finding that out is part of it. */
export function Today(props: Props): JSX.Element {
  const { locale, siteRoot, texts, today, agenda, onAnswer } = props;
  const w = reviewWords[locale];
  const next = agenda.tasks.find(({ isDone }) => !isDone);
  const rowOf = (task: Task): JSX.Element => {
    const row = { locale, task, isNext: task === next };
    const key = `${today} ${task.kind} ${task.id}`;
    if (task.kind !== 'question') return <TaskRow key={key} {...row} {...linkTo(task, props)} />;
    const question = texts.questions[task.id]!;
    const lesson = { href: `${siteRoot}${question.lesson}/`, label: texts.lessons[question.lesson]!.label };
    return <QuestionRow key={key} {...{ ...row, question, lesson, today, onAnswer }} />;
  };
  return (
    <section aria-labelledby="today">
      <h2 id="today">{next ? fill(w.todayTakes, { n: minutesOf(agenda.tasks) }) : w.today}</h2>
      <p role="status" class={css.summary}>
        {!next && summaryOf(agenda, locale)}
      </p>
      {agenda.tasks.length > 0 && <ol class={css.tasks}>{agenda.tasks.map(rowOf)}</ol>}
      {!next && (
        <p>
          <a class="btn" href={`${siteRoot}#course`}>
            {w.toLessons}
          </a>
        </p>
      )}
    </section>
  );
}

function linkTo(
  { kind, id }: Task,
  { locale, siteRoot, texts, incident }: Props,
): { title: string; sort: string; start: string } {
  const w = reviewWords[locale];
  if (kind === 'incident') return { title: w.paged, sort: w.incident, start: incident!.href };
  if (kind === 'challenge')
    return { title: texts.challenges[id]!, sort: w.challenge, start: `${siteRoot}challenges/${id}/` };
  const { title, isRepair } = texts.lessons[id]!.task!;
  return { title, sort: isRepair ? w.repair : w.task, start: `${siteRoot}review/${id}/` };
}
