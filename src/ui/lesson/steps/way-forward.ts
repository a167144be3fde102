import { useContext, useEffect } from 'preact/hooks';
import type { LessonRunner } from '../../../client/lesson-runner.ts';
import { LabContext } from '../../lab/context.tsx';
import type { LabPage } from '../../lab/lab-page.ts';
import { commandButtons, goToEnding, isAtEnding, openQuestion, reveal } from './reading.ts';
import { goForward } from './steps.ts';
import { enteredInStep, unrunCommand } from '../goal/unrun-command.ts';
import { blanksAround } from '../text/fill-blanks.ts';
import * as commandBlockCss from '../text/command-block.module.css';
import * as lessonTextCss from '../text/lesson-text.module.css';

/** Where the one button of a solved step leads. */
export type WayForward =
  | { readonly to: 'question' | 'ending'; readonly go: () => void }
  | { readonly to: 'step'; readonly go: () => void; readonly title: string; readonly isClosed: boolean }
  | { readonly to: 'page' };

/** Whether a teacher has yet to open the step after the shown one. */
export function isNextClosed(runner: LessonRunner): boolean {
  const next = runner.indexOf(runner.shownStep) + 1;
  return next < runner.lesson.steps.length && next >= (runner.openSteps.value ?? Infinity);
}

/** The block of the next command that the learner hasn't run, in a step whose goal is met. */
export const commandLeft = (page: LabPage): Element | undefined =>
  page.lesson?.resultsOf(page.lesson.shownStep)?.met ? nextCommand(page) : undefined;

export function nextCommand({ timeline }: LabPage): Element | undefined {
  const buttons = commandButtons();
  const lines = buttons.map(({ dataset }) => dataset['run']!);
  const button = buttons[unrunCommand(lines, enteredInStep(timeline.moments())) ?? -1];
  return blanksAround(button) ?? button?.closest(`.${commandBlockCss.cmd}`) ?? undefined;
}

/** The way forward from the shown step; undefined until its goal has been met. */
export function useWayForward(): WayForward | undefined {
  const page = useContext(LabContext);
  const runner = page?.lesson;
  const way = runner?.progress.isSolved(runner.shownStep) ? wayFrom(page!, runner) : undefined;
  const to = way?.to;
  useEffect(() => (to === 'ending' ? watchEnding(page!) : undefined), [to, page]);
  const step = runner?.shownStep;
  useEffect(
    () => (to === 'question' ? onceInSight(openQuestion(), () => noteQuestion(page!)) : undefined),
    [to, page, step],
  );
  // Until the lab has reached the step, it isn't known whether a command is left.
  const hasFinished = to === 'page' && runner!.resultsOf(runner!.shownStep) !== undefined && !commandLeft(page!);
  useEffect(() => {
    if (hasFinished) runner!.progress.setEndUnread(false);
  }, [hasFinished, runner]);
  return way;
}

/** Other endings than a lesson's have nothing to go to: a challenge's report is its explanation. */
const lessonEnding = (): Element | null =>
  document.querySelector(`.${lessonTextCss.ending}.${lessonTextCss.ofLesson}[data-now]`);

function noteQuestion({ layout: { seenQuestions }, lesson }: LabPage): void {
  seenQuestions.value = [...seenQuestions.value, lesson!.shownStep];
}

function wayFrom(page: LabPage, runner: LessonRunner): WayForward {
  const { layout, locale } = page;
  const question = openQuestion();
  if (question && runner.resultsOf(runner.shownStep) && !layout.seenQuestions.value.includes(runner.shownStep)) {
    const ask = (): void => {
      reveal(question);
      noteQuestion(page);
    };
    return { to: 'question', go: ask };
  }
  const next = runner.lesson.steps[runner.indexOf(runner.shownStep) + 1];
  if (next && !isAtEnding())
    return { to: 'step', title: next.title[locale], isClosed: isNextClosed(runner), go: () => goForward(runner) };
  if (!lessonEnding() || layout.isEndingSeen.value) return { to: 'page' };
  const go = (): void => {
    goToEnding();
    layout.isEndingSeen.value = true;
  };
  return { to: 'ending', go };
}

/** Notes when the learner gets to the ending without the button. Returns a function that stops it. */
const watchEnding = ({ layout }: LabPage): (() => void) =>
  onceInSight(lessonEnding()?.firstElementChild, () => (layout.isEndingSeen.value = true));

function onceInSight(element: Element | null | undefined, onSeen: () => void): () => void {
  const observer = new IntersectionObserver(
    (entries) => entries.some(({ intersectionRatio }) => intersectionRatio >= 0.5) && onSeen(),
    { threshold: 0.5 },
  );
  if (element) observer.observe(element);
  return () => observer.disconnect();
}
