import { useContext, useEffect } from 'preact/hooks';
import { followInPage } from '../../embedded/growing.ts';
import { LabContext } from '../../lab/context.tsx';
import { enteredInStep } from '../goal/unrun-command.ts';
import { bringIntoView, textColumn } from './reading.ts';
import { nextCommand } from './way-forward.ts';
import * as goalCss from '../goal/goal.module.css';
import * as lessonTextCss from '../text/lesson-text.module.css';

const unanswered = (): HTMLElement | null =>
  document.querySelector(`.${lessonTextCss.step}[data-now] .${goalCss.ask}:not(.answered)`);

/** Goes to the first option of the goal's open question. */
export function showQuestion(): void {
  const question = unanswered() ?? document.querySelector(`.${lessonTextCss.step}[data-now] .${goalCss.goal}`)!;
  bringIntoView(question, question);
  question.querySelector('input')?.focus({ preventScroll: true });
  followInPage(question);
}

/** Brings a goal's question into view once it's all that is left, and the step's commands have been run. */
export function useQuestionInView(isNext: boolean): void {
  const page = useContext(LabContext);
  const isDue = isNext && enteredInStep(page!.timeline.moments()).length > 0 && !nextCommand(page!);
  useEffect(() => {
    const question = isDue && unanswered();
    if (question && textColumn()?.clientHeight) bringIntoView(question, question);
  }, [isDue]);
}
