import type { JSX } from 'preact';
import { useContext, useRef } from 'preact/hooks';
import type { Locale } from '../../words/index.ts';
import { commonWords } from '../../words/sections/common.ts';
import { recallWords } from '../../words/sections/recall.ts';
import { Icon } from '../../controls/icons.tsx';
import { lazy } from '../../controls/lazy.tsx';
import { richText } from '../../controls/RichText.tsx';
import { island, LabContext } from '../../lab/context.tsx';
import { QuestionBox } from './QuestionBox.tsx';
import { Verdict } from './PredictionResult.tsx';
import * as css from './goal.module.css';

const Hints = lazy(() => import('./Hints.tsx'));

interface Props {
  locale: Locale;
  step: string;
  /** Undefined for a step without checks, which only has verdicts here. */
  goal: string | undefined;
}

/** A step's goal in full, with its questions, the hints that are open, and the verdicts on its predictions. */
export function GoalBox({ locale, step, goal }: Props): JSX.Element {
  const t = commonWords[locale];
  const runner = useContext(LabContext)?.lesson;
  const own = runner?.lesson.steps.find((each) => each.id === step);
  const questions = own?.checks.flatMap(({ question }) => question ?? []) ?? [];
  const isMet = runner?.resultsOf(step)?.met ?? runner?.progress.isSolved(step) ?? false;
  const level = runner?.progress.hintLevel(step) ?? 0;
  const levelAtLoad = useRef<number>();
  if (runner) levelAtLoad.current ??= level;
  const verdicts = own?.predictions && (
    <div class={css.verdicts} aria-live="polite">
      {Object.entries(own.predictions).map(([id, question]) => (
        <Verdict key={id} {...{ step, id, question }} />
      ))}
    </div>
  );
  if (goal === undefined) return <div class={css.goal}>{verdicts}</div>;
  return (
    <section class={`${css.goal} ${isMet ? css.met : ''}`} aria-label={t.goal}>
      <div class={css.goalText}>
        <header>
          <Icon name={isMet ? 'check' : 'flag'} size={14} />
          {isMet ? t.goalMet : t.goal}
        </header>
        <p>{richText(goal)}</p>
      </div>
      {questions.map((question, i) => (
        <QuestionBox
          key={question.question.en}
          {...{ question, locale }}
          number={questions.length > 1 ? i + 1 : undefined}
        />
      ))}
      {runner && own && level > 0 && (
        <Hints {...{ lesson: runner.lesson, step: own, level, locale, t }} isNew={level !== levelAtLoad.current} />
      )}
      {isMet && own?.cause && (
        <p class={css.cause}>
          <b>{recallWords[locale].cause}</b> {richText(own.cause[locale])}
        </p>
      )}
      {verdicts}
    </section>
  );
}

export default island(GoalBox);
