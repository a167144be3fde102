import type { Messages } from '../words/index.ts';

/** In pixels: how much of a command is enough to notice it, and the space to leave below it. */
const [firstLine, margin] = [24, 16];

/**
 * The pinned goal can make the text above it look complete. While the first command of an unsolved step is still below
 * it, a button on the goal's edge leads there.
 */
export function startCommandCue(t: Messages): void {
  const text = document.querySelector<HTMLElement>('.work main > .body')!;
  const button = document.createElement('button');
  button.type = 'button';
  button.className = 'btn s command-cue';
  button.textContent = `${t.toCommand} ↓`;
  button.hidden = true;
  text.after(button);

  const inStep = (part: string): HTMLElement | null => text.querySelector(`.step[data-now]:not([data-solved]) ${part}`);
  /** The first command, and how far it is from being wholly above the goal, in pixels. */
  const measure = (): { command: HTMLElement; edge: number; below: number } | undefined => {
    const [command, goal] = [inStep('> :is(.cmd, .recall)'), inStep('.goal')];
    if (!command || !goal || getComputedStyle(goal).position !== 'sticky') return undefined;
    const edge = goal.getBoundingClientRect().top;
    return { command, edge, below: command.getBoundingClientRect().bottom - edge };
  };
  const update = (): void => {
    const found = measure();
    // Once the command's first line shows, the button would only cover it.
    button.hidden = !found || found.below <= found.command.offsetHeight - firstLine;
    if (found) button.style.top = `${found.edge}px`;
  };
  button.addEventListener('click', () => {
    const { command, below } = measure()!;
    text.scrollBy({ top: below + margin });
    command.querySelector<HTMLElement>('button, summary')?.focus({ preventScroll: true });
  });
  text.addEventListener('scroll', update, { passive: true });
  const sizes = new ResizeObserver(update);
  for (const each of [text, ...text.querySelectorAll('.goal, .introduction')]) sizes.observe(each);
}
