import { isGrowing } from '../../ui/embedded/growing.ts';
import * as commandBlockCss from '../../ui/lesson/text/command-block.module.css';
import * as goalCss from '../../ui/lesson/goal/goal.module.css';
import * as lessonTextCss from '../../ui/lesson/text/lesson-text.module.css';
import * as workCss from '../../ui/lab/work.module.css';
import '../styles/growing.module.css';

/**
 * In a frame that grows, the lab sits below the command that was run last, or else below the goal. Its reader then
 * scrolls in one direction only. Moving the lab's elements would reset them, so growing.module.css lays it over a gap.
 */
export function placeLabInText(): void {
  const find = (selector: string): HTMLElement => document.querySelector(selector)!;
  const [work, text, lab] = [find(`.${workCss.work}`), find('#text'), find(`.${workCss.lab}`)];
  let pressed: Element | undefined;
  let above: Element | undefined;
  const place = (): void => {
    if (!isGrowing()) return;
    const goal = find(`.${lessonTextCss.step}[data-now] .${goalCss.goal}`);
    if (!pressed?.checkVisibility()) pressed = undefined;
    above?.removeAttribute('data-above-lab');
    above = pressed ?? goal.querySelector(`.${goalCss.goalText}`) ?? goal.previousElementSibling!;
    above.toggleAttribute('data-above-lab', true);
    work.style.setProperty('--lab-height', `${lab.offsetHeight}px`);
    work.style.setProperty('--lab-top', `${above.getBoundingClientRect().bottom - work.getBoundingClientRect().top}px`);
  };
  work.toggleAttribute('data-lab-in-text', true);
  place();
  // Placing the lab resizes the text, which mustn't happen within the observer's own call.
  const observer = new ResizeObserver(() => requestAnimationFrame(place));
  for (const each of [text, lab]) observer.observe(each);
  text.addEventListener('click', ({ target }) => {
    pressed =
      (target as Element)
        .closest('[data-run], [data-edit], [data-visit]')
        ?.closest(`.${commandBlockCss.cmd}, figure, p`) ?? pressed;
    // Commands that follow each other stay together.
    while (pressed?.matches(`.${commandBlockCss.cmd}:has(+ .${commandBlockCss.cmd})`))
      pressed = pressed.nextElementSibling!;
    place();
  });
}

/** Goes to the text that continues below the lab. */
export function readOnBelowLab(): void {
  const above = document.querySelector('[data-above-lab]')!;
  const next = [...document.querySelectorAll<HTMLElement>('article *')].find(
    (each) => above.compareDocumentPosition(each) === Node.DOCUMENT_POSITION_FOLLOWING && each.offsetHeight > 1,
  )!;
  if (!next.matches('a, button, summary, [tabindex]')) next.tabIndex = -1;
  next.focus({ preventScroll: true });
  next.scrollIntoView({ block: 'start' });
}
