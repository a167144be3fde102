import { useContext, useEffect } from 'preact/hooks';
import { LabContext } from '../../lab/context.tsx';
import { enteredInStep } from '../goal/unrun-command.ts';
import { bringIntoView, textColumn } from './reading.ts';
import { nextCommand } from './way-forward.ts';

const unanswered = (): HTMLElement | null => document.querySelector('.step[data-now] .ask:not(.answered)');

/** Goes to the first option of the goal's open question. */
export function showQuestion(): void {
  const question = unanswered() ?? document.querySelector('.step[data-now] .goal')!;
  bringIntoView(question, question);
  question.querySelector('input')?.focus({ preventScroll: true });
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

/** Choosing an option answers at once, so the arrow keys only move between them. Enter and Space choose. */
function moveAmongOptions(event: KeyboardEvent): void {
  const { target, key, altKey } = event;
  if (!(target instanceof HTMLInputElement && target.matches('.opts [type=radio]')) || altKey) return;
  if (key === 'Enter') return target.click();
  const move = { ArrowDown: 1, ArrowRight: 1, ArrowUp: -1, ArrowLeft: -1 }[key];
  if (!move) return;
  event.preventDefault();
  const options = [...target.closest('.opts')!.querySelectorAll('input')];
  options.at((options.indexOf(target) + move) % options.length)!.focus();
}

/** Shows the reply to an answer, and as much as fits of the explanation that opens with it. */
function showReply({ target }: Event): void {
  const choice = (target as Element).closest('.explain .opts > div, .explain .tell[open]');
  if (!choice || !textColumn()?.contains(choice)) return;
  // After a wrong answer, the other options stay in sight.
  const isSettled = choice.matches('[data-right], .tell');
  bringIntoView(isSettled ? choice : choice.parentElement!, choice.closest('.explain')!);
}

/** Handles the answers to all questions in the text. Returns a function that stops it. */
export function watchAnswers(): () => void {
  const listening = new AbortController();
  const options = { capture: true, signal: listening.signal };
  document.addEventListener('keydown', moveAmongOptions, options);
  for (const type of ['change', 'toggle']) document.addEventListener(type, showReply, options);
  return () => listening.abort();
}
