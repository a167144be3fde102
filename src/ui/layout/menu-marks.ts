import { isDone, solvedIn, storedLesson } from '../storage/course-progress.ts';
import { readResult } from '../challenge/challenge-result.ts';
import { fill } from '../words/index.ts';
import * as css from './menu.module.css';

/** Marks the finished and started lessons and challenges of a menu, from this browser's storage. */
export function markProgress(menu: HTMLElement): void {
  const { done, begun } = menu.dataset;
  for (const link of menu.querySelectorAll('a')) {
    const { progress, counted, result } = link.dataset;
    if (result !== undefined && readResult(result)) mark(link, '✓', done!);
    if (progress === undefined) continue;
    const lesson = storedLesson('', progress, counted!);
    if (!lesson.states) continue;
    const count = { done: solvedIn(lesson), all: lesson.steps.length };
    if (isDone(lesson)) mark(link, '✓', done!);
    else mark(link, `${count.done}/${count.all}`, fill(begun!, count));
  }
}

/** Adds a sign to a link, with its meaning for screen readers. */
export function mark(link: Element, sign: string, meaning: string): void {
  link.querySelector(`.${css.mark}`)?.remove();
  const box = document.createElement('span');
  box.className = css.mark;
  box.setAttribute('role', 'img');
  box.setAttribute('aria-label', meaning);
  box.textContent = sign;
  link.append(box);
}
