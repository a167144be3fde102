import type { JSX } from 'preact';
import { richText } from '../controls/RichText.tsx';
import type { Messages } from '../words/index.ts';
import { Icon } from '../controls/icons.tsx';
import type { LessonRunner } from '../../client/lesson-runner.ts';
import { goForward } from '../lesson/steps.ts';
import { explanation, showExplanation } from '../lesson/explanation.ts';
import { useLab } from './context.tsx';

/**
 * On a phone, the current step above terminal and map: its title, the first condition that does not hold, and the
 * button to the next step once all do. If the step has an explanation or a prediction, the button leads there instead.
 */
export default function StickyStep({ t }: { t: Messages }): JSX.Element | null {
  const { lesson: runner, layout, locale, checkTexts } = useLab();
  const step = runner?.lesson.steps[runner.indexOf(runner.shownStep)];
  if (!runner || !step) return null;
  const results = runner.resultsOf(step.id);
  const verdicts = results?.verdicts ?? [];
  const missing = checkTexts.get(step.id)?.[verdicts.findIndex((verdict) => !verdict.met)];
  const done = verdicts.filter((verdict) => verdict.met).length;
  const met = runner.progress.isSolved(step.id) || results?.met === true;
  const hasMore = explanation() !== null || step.predictions !== undefined;
  return (
    <section class="sticky-step">
      <div class="row">
        <button type="button" class="what" onClick={() => layout.showView('text')}>
          {runner.lesson.kind !== 'guide' && <span class="no">{runner.indexOf(step.id) + 1}</span>}
          <span class="grow">
            <b>{step.title[locale]}</b>
            <small>
              {done}/{step.checks.length}
              {missing && (
                <>
                  {' '}
                  · {t.toDo} {richText(missing)}
                </>
              )}
            </small>
          </span>
          {!met && <Icon name="down" />}
        </button>
        {met && hasMore && (
          <button
            type="button"
            class="btn primary"
            onClick={() => {
              layout.showView('text');
              showExplanation();
            }}
          >
            {t.readOn}
          </button>
        )}
        {met && !hasMore && (
          <button
            type="button"
            class="btn primary"
            onClick={() => {
              // Show the text first: the focus goes to its heading, which must be visible.
              layout.showView('text');
              goForward(runner);
            }}
          >
            {t.doneNext}
          </button>
        )}
      </div>
      <StepDots runner={runner} />
    </section>
  );
}

/** One bar per step: done, current, or still to do. */
function StepDots({ runner }: { runner: LessonRunner }): JSX.Element {
  return (
    <div class="steps" aria-hidden="true">
      {runner.lesson.steps.map((step) => (
        <i
          key={step.id}
          class={step.id === runner.shownStep ? 'now' : runner.progress.isSolved(step.id) ? 'done' : undefined}
        />
      ))}
    </div>
  );
}
