import type { JSX } from 'preact';
import { useEffect, useRef, useState } from 'preact/hooks';
import type { Day } from '../../../client/storage/review-history.ts';
import type { AgainQuestion } from '../../../lessons/model/document.ts';
import { richText } from '../../../ui/controls/RichText.tsx';
import { Options } from '../../../ui/lesson/goal/Options.tsx';
import type { Locale } from '../../../ui/words/index.ts';
import type { Task } from '../model/plan.ts';
import { browserReviews } from '../model/review-store.ts';
import { firstSentence } from '../model/texts.ts';
import { reviewWords } from '../words/index.ts';
import { TaskRow } from './TaskRow.tsx';
import * as css from './practice.module.css';

interface Props {
  locale: Locale;
  task: Task;
  isNext: boolean;
  question: AgainQuestion;
  /** Where it was missed. */
  lesson: { readonly href: string; readonly label: string };
  today: Day;
  onAnswer: () => void;
}

/** A missed question, which opens in its row. There's one answer a day, so choosing an option doesn't give it yet. */
export function QuestionRow({ question: asked, lesson, today, onAnswer, ...row }: Props): JSX.Element {
  const { question, options, answer, why, isNew } = asked;
  const w = reviewWords[row.locale];
  const [stage, setStage] = useState<'closed' | 'open' | 'stored' | 'notStored'>('closed');
  const [picked, setPicked] = useState<string>();
  const isAnswered = stage === 'stored' || stage === 'notStored';
  // Each stage removes the button that had the focus.
  const form = useRef<HTMLFormElement>(null);
  const verdict = useRef<HTMLDivElement>(null);
  useEffect(() => (verdict.current ?? form.current)?.focus(), [stage]);
  const check = (event: Event): void => {
    event.preventDefault();
    setStage(browserReviews().recordAnswer(row.task.id, today, picked === answer) ? 'stored' : 'notStored');
    onAnswer();
  };
  const sort = isNew ? w.newSetting : w.missed;
  if (stage === 'closed')
    return <TaskRow {...row} sort={sort} title={firstSentence(question)} start={() => setStage('open')} />;
  const label = question.replaceAll('`', '');
  return (
    <TaskRow {...row} sort={sort} title={question} start={undefined}>
      <form ref={form} class={css.question} tabIndex={-1} aria-label={label} onSubmit={check}>
        <Options
          {...{ label, options, picked }}
          name={row.task.id}
          pickedWord={w.myAnswer}
          grade={isAnswered ? picked === answer : undefined}
          marked={isAnswered ? answer : undefined}
          markedWord={w.rightAnswer}
          onPick={setPicked}
        />
        {isAnswered ? (
          <div ref={verdict} tabIndex={-1}>
            <p>
              <b>{picked === answer ? w.answeredRight : w.answeredWrong}</b> {richText(why)}
            </p>
            <p>
              {lesson.label} · <a href={lesson.href}>{w.reread}</a>
            </p>
            {stage === 'notStored' && <p>{w.answerNotStored}</p>}
          </div>
        ) : (
          <button type="submit" class="btn primary" disabled={picked === undefined}>
            {w.check}
          </button>
        )}
      </form>
    </TaskRow>
  );
}
