import type { JSX } from 'preact';
import { useLayoutEffect, useMemo, useRef } from 'preact/hooks';
import type { LessonRunner } from '../../client/lesson-runner.ts';
import type { Exercise } from '../../lessons/formats/exercise/index.ts';
import type { Step } from '../../lessons/model/schema.ts';
import { Report } from '../../ui/challenge/Report.tsx';
import { Symptom } from '../../ui/challenge/Symptom.tsx';
import { Icon } from '../../ui/controls/icons.tsx';
import { useLab, useLesson } from '../../ui/lab/context.tsx';
import { Checks, checksOf } from '../../ui/lesson/goal/Checks.tsx';
import { GoalBox } from '../../ui/lesson/goal/GoalBox.tsx';
import { StepHelp } from '../../ui/lesson/goal/StepHelp.tsx';
import { hasDrills } from '../../lessons/model/drills.ts';
import { FramedDiagram } from '../../ui/embedded/FramedDiagram.tsx';
import { DrillPanel } from '../../ui/project/DrillPanel.tsx';
import { useExplanationInView } from '../../ui/lesson/steps/explanation.ts';
import { richText } from '../../ui/controls/RichText.tsx';
import { conditions } from '../../ui/words/conditions.ts';
import { fill } from '../../ui/words/index.ts';
import { challengeWords, commonWords, embedWords, recallWords } from '../../ui/words/sections.ts';
import { ChallengeRules } from './ChallengeRules.tsx';
import type { EmbeddedChallenge } from '../../ui/embedded/options.ts';
import { TextNodes, type TextScope } from './TextNodes.tsx';

interface Props {
  exercise: Exercise;
  scope: TextScope;
  challenge: EmbeddedChallenge | undefined;
}

/**
 * All steps with their texts and goals, below a bar with the progress. As on a lesson's page, the document contains each
 * of them, and `data-now` marks the one that is shown.
 */
export function Steps({ exercise, scope, challenge }: Props): JSX.Element {
  const runner = useLesson()!;
  const { shownStep } = runner;
  const column = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => column.current?.scrollTo({ top: 0 }), [shownStep]);
  return (
    <>
      <StepBar runner={runner} scope={scope} />
      <div class="steps-side" ref={column} lang={exercise.lang}>
        {exercise.lesson.steps.map((step) => (
          <StepSection key={step.id} {...{ scope, step, runner, challenge }} />
        ))}
      </div>
    </>
  );
}

function StepSection(props: Omit<Props, 'exercise'> & { step: Step; runner: LessonRunner }): JSX.Element {
  const { scope, step, runner, challenge } = props;
  const { lesson, locale, text } = scope;
  const { introduction, steps, recap } = text.documents[locale];
  const page = useLab();
  const t = commonWords[locale];
  const checks = conditions(step.checks, locale);
  const own = steps.find(({ id }) => id === step.id);
  const inStep = useMemo(() => ({ ...scope, step: step.id }), [scope, step]);
  const isDone = step.checks.length === 0 || runner.progress.isSolved(step.id);
  return (
    <section
      class="step prose"
      data-step={step.id}
      data-now={step.id === runner.shownStep ? '' : undefined}
      aria-labelledby={`${step.id}-title`}
    >
      {step === lesson.steps[0] && introduction.length > 0 && (
        <div class="prose introduction">
          <TextNodes nodes={introduction} scope={scope} />
        </div>
      )}
      {/* A challenge's title is already in the header. */}
      <h2 id={`${step.id}-title`} class={challenge && 'vh'}>
        {richText(step.title[locale])}
      </h2>
      {challenge && <Symptom by={challengeWords[locale].colleague} text={challenge.content.symptom[locale]} />}
      {own && <TextNodes nodes={own.body} scope={inStep} />}
      {own && step.own && !lesson.project && <p class="mute">{recallWords[locale].own}</p>}
      {step.checks.length === 0 ? (
        step.predictions && <GoalBox locale={locale} step={step.id} goal={undefined} />
      ) : (
        <GoalBox
          locale={locale}
          step={step.id}
          goal={step.goal[locale] === step.title[locale] ? '' : step.goal[locale]}
        >
          {hasDrills(step) ? (
            <DrillPanel step={step} words={checks} Diagram={FramedDiagram} />
          ) : (
            <Checks rows={checksOf(page, step.id, checks)} t={t} />
          )}
          <div class="row step-help">
            <StepHelp step={step.id} menuId={`${step.id}-menu`} t={t} />
          </div>
        </GoalBox>
      )}
      {own && isDone && own.afterwards.length > 0 && (
        <div class="prose afterwards">
          <TextNodes nodes={own.afterwards} scope={inStep} />
        </div>
      )}
      {challenge && !isDone && <ChallengeRules guidePage={challenge.guidePage} locale={locale} />}
      {challenge && isDone && (
        <div class="afterwards">
          <Report locale={locale} />
        </div>
      )}
      {step === lesson.steps.at(-1) && isDone && recap.length > 0 && (
        <div class="prose recap">
          <h3>{recallWords[locale].recap}</h3>
          <TextNodes nodes={recap} scope={scope} />
        </div>
      )}
    </section>
  );
}

/** Stays in view while the text scrolls: the step's number, how far its goal is met, and the way to the other steps. */
function StepBar({ runner, scope: { locale } }: { runner: LessonRunner; scope: TextScope }): JSX.Element | null {
  const [t, w] = [commonWords[locale], embedWords[locale]];
  const { lesson, progress, shownStep } = runner;
  const { steps } = lesson;
  const at = runner.indexOf(shownStep);
  const all = steps[at]!.checks.length;
  useExplanationInView();
  if (steps.length === 1 && all === 0) return null;
  const results = runner.resultsOf(shownStep);
  const done = results?.verdicts.filter(({ met }) => met).length ?? 0;
  const isSolved = all > 0 && (results?.met ?? progress.isSolved(shownStep));
  const areAllSolved =
    steps.length > 1 && steps.every(({ id, checks }) => checks.length === 0 || progress.isSolved(id));
  const isLast = at === steps.length - 1;
  return (
    <div class={`row step-choice ${isSolved ? 'solved' : ''}`}>
      <span class="row grow">
        {steps.length > 1 && <span class="num nowrap">{fill(w.stepOf, { n: at + 1, all: steps.length })}</span>}
        {isSolved ? (
          <b class="row outcome">
            <Icon name="check" size={14} />
            <span class="clip">{areAllSolved && isLast ? w.allSolved : w.solved}</span>
          </b>
        ) : (
          all > 0 && (
            <span class="row outcome mute" title={fill(t.said.goals, { done, all })}>
              <Icon name="flag" size={14} />
              <span class="num clip">{`${t.goal} ${done}/${all}`}</span>
            </span>
          )
        )}
      </span>
      {steps.length > 1 && (
        <button
          type="button"
          class="btn icon s quiet"
          aria-label={w.previous}
          aria-disabled={at <= 0}
          onClick={() => runner.previous()}
        >
          <Icon name="back" size={14} />
        </button>
      )}
      {steps.length > 1 && (
        <button
          type="button"
          class={`btn icon s ${isSolved && !isLast ? 'primary' : 'quiet'}`}
          aria-label={w.next}
          aria-keyshortcuts={isSolved ? 'Alt+Enter' : undefined}
          aria-disabled={isLast}
          onClick={() => runner.next()}
        >
          <Icon name="next" size={14} />
        </button>
      )}
    </div>
  );
}
