import { bringIntoView, textColumn } from './reading.ts';
import * as explainCss from '../text/explain.module.css';
import * as goalCss from '../goal/goal.module.css';

/** Choosing an option answers at once, so the arrow keys only move between them. Enter and Space choose. */
function moveAmongOptions(event: KeyboardEvent): void {
  const { target, key, altKey } = event;
  if (!(target instanceof HTMLInputElement && target.matches(`.${goalCss.opts} [type=radio]`)) || altKey) return;
  if (key === 'Enter') return target.click();
  const move = { ArrowDown: 1, ArrowRight: 1, ArrowUp: -1, ArrowLeft: -1 }[key];
  if (!move) return;
  event.preventDefault();
  const options = [...target.closest(`.${goalCss.opts}`)!.querySelectorAll('input')];
  options.at((options.indexOf(target) + move) % options.length)!.focus();
}

/** Shows the reply to an answer, and as much as fits of the explanation that opens with it. */
function showReply({ target }: Event): void {
  const choice = (target as Element).closest(
    `.${explainCss.explain} .${goalCss.opts} > div, .${explainCss.explain} .${explainCss.tell}[open]`,
  );
  if (!choice || !textColumn()?.contains(choice)) return;
  // After a wrong answer, the other options stay in sight.
  const isSettled = choice.matches(`[data-right], .${explainCss.tell}`);
  bringIntoView(isSettled ? choice : choice.parentElement!, choice.closest(`.${explainCss.explain}`)!);
}

/** Handles the answers to all questions in the text. Returns a function that stops it. */
export function watchAnswers(): () => void {
  const listening = new AbortController();
  const options = { capture: true, signal: listening.signal };
  document.addEventListener('keydown', moveAmongOptions, options);
  for (const type of ['change', 'toggle']) document.addEventListener(type, showReply, options);
  return () => listening.abort();
}
