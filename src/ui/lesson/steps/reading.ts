import { isTyping } from '../../controls/is-typing.ts';
import { followInPage } from '../../embedded/growing.ts';
import { prefersStill } from '../../lab/motion.ts';
import * as boxCss from '../../controls/box.module.css';
import * as explainCss from '../text/explain.module.css';
import * as goalCss from '../goal/goal.module.css';
import * as lessonTextCss from '../text/lesson-text.module.css';
import * as proseCss from '../text/prose.module.css';
import * as workCss from '../../lab/work.module.css';

/* Finds and scrolls the text of the shown step, on a lesson's page or in an embed. */

/** The pixels above a part that is scrolled to. */
const margin = 24;

const shownStep = (): HTMLElement | null => document.querySelector(`.${lessonTextCss.step}[data-now]`);

/** The element that scrolls the text. */
export const textColumn = (): HTMLElement | null => shownStep()?.closest(`.${workCss.body}`) ?? null;

/** Shows a step from its start, without the controls that the course introduces later (introduced-controls.module.css). */
export function showSection(step: string): void {
  const before = shownStep();
  for (const each of document.querySelectorAll<HTMLElement>(`.${lessonTextCss.step}`))
    each.toggleAttribute('data-now', each.dataset['step'] === step);
  const now = shownStep();
  if (now === before) return;
  now?.closest(`.${workCss.work}`)?.setAttribute('data-hides', now.dataset['hides'] ?? '');
  textColumn()?.scrollTo({ top: 0 });
}

/** Whether the shown step is followed by the ending of its lesson or challenge. */
export const isAtEnding = (): boolean => document.querySelector(`.${lessonTextCss.ending}[data-now]`) !== null;

/** Selects the box of an `<Explain>` until the learner picks an option, or asks to be told. */
export const unansweredExplain = `.${explainCss.explain} > .${boxCss.box}:not(:has(:checked, [open]))`;

/** The question that follows the shown step's goal, until it's answered. */
export const openQuestion = (): HTMLElement | null =>
  document.querySelector(`.${lessonTextCss.step}[data-now] .${lessonTextCss.afterwards} ${unansweredExplain}`);

/** The Run buttons of the commands that lead to the step's goal. */
export const commandButtons = (): HTMLElement[] => [
  ...(shownStep()?.querySelectorAll<HTMLElement>(
    `[data-run]:not(:is(.${lessonTextCss.introduction}, .${proseCss.callout}, .${goalCss.goal}, .${lessonTextCss.afterwards}, .${lessonTextCss.recap}) *)`,
  ) ?? []),
];

/** Scrolls the text by a distance on the screen, which differs from its own pixels in the zoomed text of slides. */
function scrollText(column: HTMLElement, distance: number, atOnce = false): void {
  const top = (distance * column.offsetHeight) / column.getBoundingClientRect().height;
  column.scrollBy({ top, behavior: atOnce || prefersStill() ? 'instant' : 'smooth' });
}

/** Lets keyboards and screen readers continue from an element. */
export function continueAt(element: HTMLElement): void {
  element.tabIndex = -1;
  element.focus({ preventScroll: true });
  followInPage(element);
}

/** Scrolls just far enough to show the text from one part to another, or its start if it doesn't fit. */
export function bringIntoView(first: Element, last: Element): void {
  const column = textColumn()!;
  const [view, { top }, { bottom }] = [
    column.getBoundingClientRect(),
    first.getBoundingClientRect(),
    last.getBoundingClientRect(),
  ];
  scrollText(column, Math.min(top - margin - view.top, Math.max(0, bottom + margin - view.bottom)));
}

/** Brings a part of the text into view, and gives it the focus. */
export function reveal(element: HTMLElement): void {
  bringIntoView(element, element);
  // It may have come so late that the learner is typing again.
  if (!isTyping()) continueAt(element);
}

/** Scrolls a part of the text to the top, unless the learner has read past its start. */
export function scrollDownTo(element: Element, atOnce: boolean): void {
  const column = textColumn()!;
  const distance = element.getBoundingClientRect().top - margin - column.getBoundingClientRect().top;
  if (distance > 0) scrollText(column, distance, atOnce);
}

/** Opens a lesson's ending like another step: at its top, with the focus. */
export function goToEnding(): void {
  const start = document.querySelector<HTMLElement>(`.${lessonTextCss.recap}, .${lessonTextCss.ending} > *`)!;
  scrollDownTo(start, true);
  continueAt(start);
}
