import { effect } from '@preact/signals';
import { useContext, useEffect, useState } from 'preact/hooks';
import type { LessonRunner } from '../../../client/lesson-runner.ts';
import { markedStep } from '../../../client/script.ts';
import { LabContext } from '../../lab/context.tsx';
import type { LabPage } from '../../lab/lab-page.ts';
import { watchAnswers } from './answers.ts';
import { continueAt, openQuestion, scrollDownTo, textColumn } from './reading.ts';
import { commandLeft } from './way-forward.ts';
import * as goalCss from '../goal/goal.module.css';
import * as lessonTextCss from '../text/lesson-text.module.css';
import * as projectCss from '../../project/project.module.css';

/** A question has the reply to its answer in its own box. */
const explanations = `.${lessonTextCss.step}[data-now] :is(.${goalCss.goal} .${goalCss.ask}:not(:has(~ .${goalCss.ask})), .${goalCss.verdict}, .${projectCss.drills}, .${lessonTextCss.afterwards}), .${lessonTextCss.ending}[data-now] .challenge-report`;

/** The paragraph that introduces a command that is left, or else the start of the explanation. */
function nextToRead(command: Element | undefined): Element | null {
  const leadIn = command?.previousElementSibling;
  if (command) return leadIn?.matches('p') ? leadIn : command;
  const start = document.querySelector(explanations);
  // The next question needs the room of the last one's options.
  return start?.matches(`.${goalCss.ask}`) && openQuestion() ? start.querySelector(`.${goalCss.because}`) : start;
}

/** Moves the focus there, for a learner who has asked to read on. */
export function continueReading(page: LabPage): void {
  const element = nextToRead(commandLeft(page));
  if (element instanceof HTMLElement) continueAt(element);
}

/**
 * Brings a step's explanation into view when the learner meets its goal, and leaves the focus where it is. Commands that
 * are still to be run come first, because the explanation refers to their output.
 */
export function useExplanationInView(): void {
  const page = useContext(LabContext);
  const [isJustMet, setJustMet] = useState(false);
  useEffect(() => page?.lesson && watchGoal(page, page.lesson, setJustMet), [page]);
  useEffect(() => watchAnswers(), []);
  const command = isJustMet ? commandLeft(page!) : undefined;
  useEffect(() => {
    if (!isJustMet) return undefined;
    const { layout, announcer, t } = page!;
    const column = textColumn();
    if (!column || !nextToRead(command)) return undefined;
    announcer.say(command ? t.commandLeft : t.said.explained);
    // A phone may be showing the terminal instead of the text.
    const wasHidden = column.clientHeight === 0;
    layout.setUnseen('text', wasHidden);
    const shown = new ResizeObserver(() => {
      const element = nextToRead(command);
      if (column.clientHeight === 0 || !element) return;
      stop();
      scrollDownTo(element, wasHidden);
    });
    const stop = (): void => {
      shown.disconnect();
      layout.setUnseen('text', false);
    };
    shown.observe(column);
    return stop;
  }, [page, isJustMet, command]);
}

/**
 * Reports whether the learner has met the shown step's goal while it was shown: not in a replay, and not before the step
 * began. Returns a function that stops it.
 */
function watchGoal({ lab }: LabPage, runner: LessonRunner, report: (isJustMet: boolean) => void): () => void {
  let unmet: { step: string; run: unknown } | undefined;
  let stopListening: (() => void) | undefined;
  const stop = effect(() => {
    const step = runner.shownStep;
    const results = runner.resultsOf(step);
    if (unmet?.step === step && unmet.run === lab.run && results) return;
    stopListening?.();
    report(false);
    unmet = results?.met === false ? { step, run: lab.run } : undefined;
    // A script has this mark only once, even if the goal stops holding for a while.
    stopListening =
      unmet &&
      lab.run?.on('line', ({ input }) => {
        if (lab.phase.is === 'live' && markedStep(input, 'goal') === step) report(true);
      });
  });
  return () => {
    stop();
    stopListening?.();
  };
}
