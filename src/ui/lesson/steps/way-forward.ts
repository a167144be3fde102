import { useContext, useEffect, useState } from 'preact/hooks';
import type { LessonRunner } from '../../../client/lesson-runner.ts';
import { LabContext } from '../../lab/context.tsx';
import type { LabPage } from '../../lab/lab-page.ts';
import {
  blockOf,
  commandButtons,
  isAtEnding,
  isExplanation,
  noteSeen,
  pageToward,
  partsToRead,
  readOn,
  reveal,
  textColumn,
} from './reading.ts';
import { goForward } from './steps.ts';
import { enteredInStep, unrunCommand } from '../goal/unrun-command.ts';

/** Where the one button of a solved step leads. */
export type WayForward =
  | { readonly to: 'command' | 'explanation' | 'text'; readonly go: () => void }
  | { readonly to: 'step'; readonly go: () => void; readonly title: string; readonly isClosed: boolean }
  | { readonly to: 'page' };

/** Whether a teacher has yet to open the step after the shown one. */
export function isNextClosed(runner: LessonRunner): boolean {
  const next = runner.indexOf(runner.shownStep) + 1;
  return next < runner.lesson.steps.length && next >= (runner.openSteps.value ?? Infinity);
}

/**
 * The way forward from the shown step; undefined until its goal has been met. It passes a command that hasn't been run
 * and all unread text before it leaves the step.
 */
export function useWayForward(): WayForward | undefined {
  const page = useContext(LabContext);
  const runner = page?.lesson;
  const step = runner?.shownStep;
  const isSolved = step !== undefined && runner!.progress.isSolved(step);
  useReading(step, isSolved);
  const way = page && runner && isSolved ? wayFrom(step, page, runner) : undefined;
  // Until the lab has reached the step, it isn't known whether a command is left.
  const hasFinished = way?.to === 'page' && runner!.resultsOf(step!) !== undefined;
  useEffect(() => {
    if (hasFinished) runner!.progress.setEndUnread(false);
  }, [hasFinished, runner]);
  return way;
}

function wayFrom(step: string, page: LabPage, runner: LessonRunner): WayForward {
  const next = runner.lesson.steps[runner.indexOf(step) + 1];
  const hasMovedOn = next !== undefined && !isAtEnding() && runner.indexOf(runner.labStep) > runner.indexOf(step);
  const inStep = hasMovedOn ? undefined : (toCommand(page, runner) ?? toUnread());
  if (inStep) return inStep;
  if (!next || isAtEnding()) return { to: 'page' };
  return { to: 'step', title: next.title[page.locale], isClosed: isNextClosed(runner), go: () => goForward(runner) };
}

/** Follows the learner's reading, and redraws the component when they get further. */
function useReading(step: string | undefined, isSolved: boolean): void {
  const [, setSeen] = useState('');
  useEffect(() => {
    const column = step === undefined ? null : textColumn();
    if (!column) return undefined;
    const update = (): void => {
      noteSeen(isSolved);
      const parts = [...partsToRead(), ...commandButtons().map(blockOf)];
      setSeen([column.clientHeight > 0, ...parts.map(({ dataset }) => dataset['seen'])].join());
    };
    column.addEventListener('scroll', update, { passive: true });
    const sizes = new ResizeObserver(update);
    for (const each of [column, ...partsToRead()]) sizes.observe(each);
    return () => {
      column.removeEventListener('scroll', update);
      sizes.disconnect();
    };
  }, [step, isSolved]);
}

function toCommand({ timeline }: LabPage, runner: LessonRunner): WayForward | undefined {
  if (!runner.resultsOf(runner.shownStep)?.met) return undefined;
  const buttons = commandButtons();
  const lines = buttons.map(({ dataset }) => dataset['run']!);
  const button = buttons[unrunCommand(lines, enteredInStep(timeline.moments())) ?? -1];
  const block = button && blockOf(button);
  if (!block || block.dataset['seen']) return undefined;
  const go = (): void => {
    if (pageToward(block)) return;
    block.dataset['seen'] = 'all';
    reveal(block);
    // The text doesn't move if the command is already in view.
    textColumn()!.dispatchEvent(new Event('scroll'));
  };
  return { to: 'command', go };
}

function toUnread(): WayForward | undefined {
  const unread = partsToRead().filter(({ dataset }) => dataset['seen'] !== 'all');
  if (unread.length === 0) return undefined;
  const part = unread.find((each) => !each.matches('.goal'));
  const isNew = part !== undefined && isExplanation(part) && part.dataset['seen'] === undefined;
  return { to: isNew ? 'explanation' : 'text', go: () => readOn(unread) };
}
