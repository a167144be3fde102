import type { JSX } from 'preact';
import { fill, type Locale } from '../words/index.ts';
import { commonWords } from '../words/sections.ts';
import { Icon } from '../controls/icons.tsx';
import { goBack, goForward } from './steps.ts';
import { island, useLesson } from '../lab/context.tsx';
import { nextLessonLink } from './next-lesson-link.ts';

/**
 * The buttons below a lesson: back, skip, next. Next is enabled once the goal is met; in the last step it is a link, which leads
 * to the next lesson.
 */
function StepButtons({ locale }: { locale: Locale }): JSX.Element {
  const t = commonWords[locale];
  const runner = useLesson();
  const { steps = [] } = runner?.lesson ?? {};
  const at = runner?.indexOf(runner.shownStep) ?? -1;
  const last = runner !== undefined && at === steps.length - 1;
  const unsolved = steps.filter(({ id }) => !runner?.progress.isSolved(id)).length;
  const closed = !last && at + 1 >= (runner?.openSteps.value ?? Infinity);
  const met = runner && (runner.progress.isSolved(runner.shownStep) || runner.resultsOf(runner.shownStep)?.met);
  const problem = runner?.progress.store.problem.value;
  return (
    <>
      <button type="button" class="btn" aria-disabled={at <= 0} onClick={() => runner && goBack(runner)}>
        <Icon name="back" size={14} />
        {t.back}
      </button>
      {!last && !met && !closed && (
        <button type="button" class="btn quiet s" onClick={() => runner && goForward(runner)}>
          {t.skip}
        </button>
      )}
      <span class="grow">
        {(problem || closed || (last && met && unsolved > 0)) && (
          <small class="mute">
            {problem === 'full'
              ? t.storageFull
              : problem
                ? t.progressLost
                : closed
                  ? t.stepClosed
                  : fill(t.stepsOpen, { n: unsolved })}
          </small>
        )}
      </span>
      {last ? (
        <a class={met ? 'btn primary' : 'btn'} href={nextLessonLink()?.href}>
          {nextLessonLink()?.label}
          <Icon name="next" size={14} />
        </a>
      ) : (
        <button
          type="button"
          class={met ? 'btn primary' : 'btn'}
          aria-disabled={!met || closed}
          onClick={() => met && goForward(runner)}
        >
          {t.next}
          <Icon name="next" size={14} />
        </button>
      )}
    </>
  );
}

export default island(StepButtons);
