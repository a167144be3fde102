import type { JSX } from 'preact';
import { useContext } from 'preact/hooks';
import { fill, type Locale, type Messages } from '../words/index.ts';
import { commonWords } from '../words/sections.ts';
import type { Step } from '../../lessons/model/schema.ts';
import { Icon } from '../controls/icons.tsx';
import { lazy } from '../controls/lazy.tsx';
import { richText } from '../controls/RichText.tsx';
import type { LessonRunner } from '../../client/lesson-runner.ts';
import { hintLevels } from '../../lessons/model/hints.ts';
import { island, LabContext } from '../lab/context.tsx';
import { explanation, showExplanation } from './explanation.ts';
import { QuestionBox } from './QuestionBox.tsx';
import { Verdict } from './Verdict.tsx';

const Hints = lazy(() => import('./Hints.tsx'));

interface Props {
  locale: Locale;
  step: string;
  goal: string;
  /** The step's checks in words. */
  checks: readonly string[];
}

/**
 * A step's goal: one line for each condition, with the present state where it does not hold. Once the step is solved, it
 * also has the verdicts on the step's predictions.
 */
export function GoalBox({ locale, step, goal, checks }: Props): JSX.Element {
  const t = commonWords[locale];
  const page = useContext(LabContext);
  const runner = page?.lesson;
  page?.checkTexts.set(step, checks);
  const verdicts = runner?.resultsOf(step)?.verdicts ?? [];
  const isMet = (i: number): boolean => verdicts[i]?.met ?? runner?.progress.isSolved(step) ?? false;
  const told = verdicts.map(({ met, message }) => (met ? undefined : message?.[locale]));
  const done = checks.filter((_, i) => isMet(i)).length;
  const level = runner?.progress.hintLevel(step) ?? 0;
  const own = runner?.lesson.steps.find((each) => each.id === step);
  const questions = own?.checks.flatMap(({ question }) => question ?? []) ?? [];
  const areAllMet = done === checks.length;
  const isSolved = runner?.progress.isSolved(step) === true;
  return (
    <section class={`box goal ${areAllMet ? 'met' : ''}`} aria-label={t.goal}>
      <header>
        <Icon name={areAllMet ? 'check' : 'flag'} />
        <span>{areAllMet ? t.goalMet : t.goal}</span>
        <span class="grow" />
        <span class="num aside">
          {done} / {checks.length}
        </span>
        {isSolved && step === runner.shownStep && explanation() && (
          <button type="button" class="btn s" onClick={showExplanation}>
            {t.readOn}
            <Icon name="down" size={14} />
          </button>
        )}
      </header>
      <div class="in">
        <p>{richText(goal)}</p>
        {isSolved && !areAllMet && <p class="mute">{t.metEarlier}</p>}
        <ul class="checks">
          {checks.map((words, i) => (
            <li key={i} class={isMet(i) ? 'ok' : 'no'}>
              <Icon name={isMet(i) ? 'check' : 'circle'} size={14} />
              <span>
                {richText(words)}
                {told[i] && told.indexOf(told[i]) === i && (
                  <small>
                    {richText(told[i])}
                    {page?.lab.time.isPaused && ` ${t.goalPaused}`}
                  </small>
                )}
              </span>
            </li>
          ))}
        </ul>
        {questions.map((question, i) => (
          <QuestionBox
            key={question.question.en}
            {...{ question, locale }}
            number={questions.length > 1 ? i + 1 : undefined}
          />
        ))}
        <div aria-live="polite">
          {Object.entries(own?.predictions ?? {}).map(([id, question]) => (
            <Verdict key={id} {...{ step, id, question }} />
          ))}
        </div>
      </div>
      {runner && own && level > 0 && <Hints {...{ lesson: runner.lesson, step: own, level, locale, t }} />}
      <GoalActions {...{ t, runner, step, own, level }} />
    </section>
  );
}

export default island(GoalBox);

function GoalActions(props: {
  t: Messages;
  runner: LessonRunner | undefined;
  step: string;
  own: Step | undefined;
  level: number;
}): JSX.Element {
  const { t, runner, step, own, level } = props;
  // A question may need no command: then there is nothing to show in blanks or as the solution.
  const solvable = own?.solution.length !== 0;
  const hints = own?.unaided ? 0 : solvable ? hintLevels - 1 : 1;
  return (
    <div class="acts needs-js">
      {hints > 0 && (
        <button
          type="button"
          class="btn s"
          aria-disabled={level >= hints}
          onClick={() => level < hints && runner?.progress.openHint(step, level + 1)}
        >
          <Icon name="bulb" size={14} />
          {level >= hints ? t.noMoreHints : fill(t.hint, { n: level + 1, all: hints })}
        </button>
      )}
      {solvable && (
        <button
          type="button"
          class="btn s"
          aria-disabled={level >= hintLevels}
          onClick={() => runner?.progress.openHint(step, hintLevels)}
        >
          {t.solution}
        </button>
      )}
      <span class="grow" />
      <button type="button" class="btn s quiet" onClick={() => runner?.restartStep()}>
        {t.resetStep}
      </button>
    </div>
  );
}
