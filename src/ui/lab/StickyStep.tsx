import type { JSX } from 'preact';
import { richText } from '../controls/RichText.tsx';
import type { Messages } from '../words/index.ts';
import { Icon } from '../controls/icons.tsx';
import type { LessonRunner } from '../../client/lesson-runner.ts';
import { nextToMeet, statusOf } from '../lesson/goal/check-rows.ts';
import { checksOf } from '../lesson/goal/Checks.tsx';
import { continueReading } from '../lesson/steps/explanation.ts';
import { ForwardButton } from '../lesson/steps/ForwardButton.tsx';
import { solvedStatus } from '../lesson/goal/solved-status.ts';
import { commandLeft, useWayForward } from '../lesson/steps/way-forward.ts';
import { hasDrills } from '../../lessons/model/drills.ts';
import { DrillButton, isTesting } from '../project/DrillButton.tsx';
import { useLab } from './context.tsx';
import * as phoneStepCss from '../lesson/steps/phone-step.module.css';
import * as stepBarsCss from '../lesson/steps/step-bars.module.css';

/**
 * On a phone, the current step above the lab, in place of the dock below the text: its title with the first
 * check that fails. Once the goal is met, it offers the explanation until the learner has seen that, and then the way
 * forward.
 */
export default function StickyStep({ t }: { t: Messages }): JSX.Element | null {
  const page = useLab();
  const onward = useWayForward();
  const { lesson: runner, layout, locale, checkTexts } = page;
  const step = runner?.lesson.steps[runner.indexOf(runner.shownStep)];
  if (!runner || !step) return null;
  const isRunning = isTesting(runner, step.id);
  const way = isRunning ? undefined : onward;
  const failing = nextToMeet(checksOf(page, step.id, checkTexts.get(step.id)));
  const { title = step.title[locale], detail } = way
    ? solvedStatus(page, way)
    : { detail: failing && statusOf(failing, t) };
  const showText = (): void => layout.showView('text');
  const readOn = (): void => {
    showText();
    continueReading(page);
  };
  return (
    <section class={`${phoneStepCss.stickyStep} ${way && step.checks.length > 0 ? phoneStepCss.met : ''}`}>
      <div class="row">
        <button type="button" class={phoneStepCss.what} onClick={showText}>
          {runner.lesson.kind !== 'guide' && <span class={phoneStepCss.no}>{runner.indexOf(step.id) + 1}</span>}
          <span class="grow">
            <b>{title}</b>
            {detail && <small>{richText(detail)}</small>}
          </span>
          <span class={phoneStepCss.wayBack} aria-hidden="true">
            {t.text}
          </span>
          {!way && <Icon name="down" />}
        </button>
        {layout.unseen.value.has('text') && !isRunning ? (
          <button type="button" class="btn primary to-text" aria-keyshortcuts="Alt+Enter" onClick={readOn}>
            <Icon name="text" size={14} />
            {commandLeft(page) ? t.forward.text : t.forward.explanation}
          </button>
        ) : way ? (
          <ForwardButton {...{ way, t, showText }} />
        ) : (
          hasDrills(step) && <DrillButton step={step.id} />
        )}
      </div>
      <StepDots runner={runner} />
    </section>
  );
}

/** One bar per step: done, current, or still to do. */
function StepDots({ runner }: { runner: LessonRunner }): JSX.Element {
  return (
    <div class={stepBarsCss.steps} aria-hidden="true">
      {runner.lesson.steps.map((step) => (
        <i
          key={step.id}
          class={
            step.id === runner.shownStep
              ? stepBarsCss.now
              : runner.progress.isSolved(step.id)
                ? stepBarsCss.done
                : undefined
          }
        />
      ))}
    </div>
  );
}
