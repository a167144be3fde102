/* What appears below the goal once a step is solved: its explanation, and after the last step the lesson's ending. */

/** The first of these parts that the shown step has. It may still be hidden. */
export const explanation = (): HTMLElement | null =>
  document.querySelector(
    '.work .step[data-now] > .afterwards, .work .step[data-now]:last-of-type ~ :is(.recap, .ending)',
  );

/** The pixels of an explanation that are enough for the learner to notice it. */
const firstLines = 180;

/** Scrolls the goal to the top, so that the verdict on a prediction is in view with the explanation below it. */
export function showExplanation(): void {
  const part = explanation();
  const goal = document.querySelector<HTMLElement>('.step[data-now] .goal');
  if (!part || !goal) return;
  part.closest('.body')!.scrollTo({ top: part.offsetTop - goal.offsetHeight - 24 });
  part.tabIndex = -1;
  part.focus({ preventScroll: true });
}

/** Brings the explanation's first lines into view, unless the learner is still reading the text above the goal. */
export function peekAtExplanation(): void {
  const part = explanation();
  const goal = document.querySelector<HTMLElement>('.step[data-now] .goal');
  if (!part || !goal) return;
  const text = part.closest('.body')!;
  const below = part.offsetTop - text.scrollTop - text.clientHeight;
  if (below < goal.offsetHeight) text.scrollBy({ top: Math.max(0, below + firstLines) });
}
