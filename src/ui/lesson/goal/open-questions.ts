import { leadingDocker } from '../../../shell/invocations.ts';
import type { LabPage } from '../../lab/lab-page.ts';
import { unansweredExplain } from '../steps/reading.ts';
import { isUnsettled } from './prediction-state.ts';
import * as lessonTextCss from '../text/lesson-text.module.css';
import * as recallCss from '../recall/recall.module.css';

/*
 * What the text still asks of the learner, so that the lab doesn't answer it. An `<Explain>` and a command to recall keep
 * their state in their elements, because they work without scripts.
 */

/** Whether the shown step has a question in its goal, a prediction or an `<Explain>` that isn't settled yet. */
export function hasOpenQuestion(page: LabPage): boolean {
  const { step, awaitsAnswer } = page.diagrams;
  if (!step) return false;
  return (
    awaitsAnswer.value ||
    Object.keys(step.predictions ?? {}).some((id) => isUnsettled(page, step.id, id)) ||
    // One in <Afterwards> counts while it's still hidden, or it would be answered in advance.
    document.querySelector(`.${lessonTextCss.step}[data-step="${CSS.escape(step.id)}"] ${unansweredExplain}`) !== null
  );
}

/** Whether the text leaves a command of a line's kind to the learner, who has neither typed nor revealed it. */
export function isAskedFor(line: string): boolean {
  const boxes = document.querySelectorAll<HTMLElement>(
    `:is(.${lessonTextCss.step}[data-now], .${recallCss.lookBack}[open]) [data-usage]:not([open], :has(> [open])):has(.${recallCss.recalled}[hidden])`,
  );
  return [...boxes].some(({ dataset }) => leadingDocker(dataset['usage']!)?.name === leadingDocker(line)?.name);
}
