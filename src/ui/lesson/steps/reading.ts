/*
 * How far the learner has read the shown step, on a lesson's page or in an embed. Each part of the text notes that in
 * `data-seen`: `start` once the learner has begun it, and `all` once its end has been in view.
 */

/** In pixels: the space above a part that is scrolled to, and how much of a screenful stays in view on the next. */
const [margin, overlap] = [16, 56];

const shownStep = (): HTMLElement | null => document.querySelector('.step[data-now]');

/** The element that scrolls the text. */
export const textColumn = (): HTMLElement | null => shownStep()?.closest('.body, .steps-side') ?? null;

/** Whether the shown step is followed by the ending of its lesson or challenge. */
export const isAtEnding = (): boolean => document.querySelector('.ending[data-now]') !== null;

/** The Run buttons of the commands that lead to the step's goal. */
export const commandButtons = (): HTMLElement[] => [
  ...(shownStep()?.querySelectorAll<HTMLElement>(
    '[data-run]:not(:is(.introduction, .callout, .goal, .afterwards, .recap) *)',
  ) ?? []),
];

export const blockOf = (button: HTMLElement): HTMLElement => button.closest('.recall') ?? button.closest('.cmd')!;

/** The goal, which stands for the text above it, and what follows it in a solved step. */
export function partsToRead(): HTMLElement[] {
  const ending = isAtEnding() ? ', .recap, .ending > :is(:first-child, .recall)' : '';
  const parts = `.step[data-now] :is(.goal, .verdicts, .afterwards, .recap)${ending}`;
  return [...document.querySelectorAll<HTMLElement>(parts)];
}

export const isExplanation = (part: HTMLElement): boolean => part.matches('.verdicts, .afterwards, .challenge-report');

/** Notes what is in view. Until the step is solved, that can only be the text above its goal. */
export function noteSeen(isSolved: boolean): void {
  const view = textColumn()?.getBoundingClientRect();
  // A phone may be showing the terminal instead.
  if (!view?.height) return;
  for (const part of partsToRead()) {
    const isGoal = part.matches('.goal');
    if (part.dataset['seen'] === 'all' || !(isGoal || isSolved) || part.getClientRects().length === 0) continue;
    const { top, bottom } = part.getBoundingClientRect();
    if ((isGoal ? top : bottom) - margin <= view.bottom) part.dataset['seen'] = 'all';
    else if (top < view.top + view.height / 2) part.dataset['seen'] = 'start';
  }
  // Whoever scrolls past a command of a solved step has chosen not to run it.
  for (const block of isSolved ? commandButtons().map(blockOf) : [])
    if (block.getBoundingClientRect().bottom < view.top) block.dataset['seen'] = 'all';
}

/** Scrolls the text by a distance on the screen, which differs from its own pixels in the zoomed text of slides. */
function scrollText(column: HTMLElement, distance: number): void {
  const top = (distance * column.offsetHeight) / column.getBoundingClientRect().height;
  column.scrollBy({ top, behavior: matchMedia('(prefers-reduced-motion: reduce)').matches ? 'instant' : 'smooth' });
}

/** Keyboards and screen readers continue from the element, unless it came so late that the learner is typing again. */
function continueAt(element: HTMLElement): void {
  if (document.activeElement?.closest('.screen')) return;
  element.tabIndex = -1;
  element.focus({ preventScroll: true });
}

/** Scrolls just far enough to show a part of the text, or its start if it doesn't fit, and gives it the focus. */
export function reveal(element: HTMLElement): void {
  const column = textColumn()!;
  const [view, { top, bottom }] = [column.getBoundingClientRect(), element.getBoundingClientRect()];
  scrollText(column, Math.min(top - margin - view.top, Math.max(0, bottom + margin - view.bottom)));
  continueAt(element);
}

/** Scrolls one screenful toward an element that is further away than that. Returns false if it's nearer. */
export function pageToward(element: HTMLElement): boolean {
  const column = textColumn()!;
  const view = column.getBoundingClientRect();
  const isFar = element.getBoundingClientRect().bottom + margin - view.bottom > view.height;
  if (isFar) scrollText(column, view.height - overlap);
  return isFar;
}

/** Shows the next of the parts that are still unread, without passing any text that hasn't been in view. */
export function readOn(unread: readonly HTMLElement[]): void {
  const column = textColumn()!;
  const view = column.getBoundingClientRect();
  const isAboveGoal = unread[0]!.matches('.goal');
  const part = (isAboveGoal && unread[1]) || unread[0]!;
  const isBegun = part.dataset['seen'] === 'start';
  const [toPart, screenful] = [part.getBoundingClientRect().top - margin - view.top, view.height - overlap];
  if (isAboveGoal) scrollText(column, Math.min(toPart, screenful));
  else scrollText(column, isBegun ? Math.max(toPart, screenful) : toPart);
  // A verdict and the explanation below it are shown as one.
  if (!isAboveGoal || toPart <= screenful)
    for (const each of unread.filter(isExplanation)) each.dataset['seen'] ??= 'start';
  // While the learner pages through a long part, the focus stays on the button.
  if (!isBegun || !document.activeElement?.closest('.dock, .step-choice')) continueAt(part);
}
