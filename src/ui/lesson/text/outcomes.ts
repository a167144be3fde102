import { effect } from '@preact/signals';
import { runsSame } from '../../../shell/same-command.ts';
import type { LabPage } from '../../lab/lab-page.ts';
import { withWholeLine } from '../../lab/terminal/transcript.ts';

/**
 * Unfolds an `<Outcome>` when the command above it has run. It does so once, so that the learner can fold it again.
 * @returns a function that stops it
 */
export function unfoldOutcomes({ lesson, transcript }: LabPage): () => void {
  const unfolded = new WeakSet<Element>();
  return effect(() => {
    if (!lesson) return;
    const ran = transcript.commandsIn(lesson.shownStep).map(withWholeLine);
    const parts = document
      .getElementById(lesson.shownStep)
      ?.querySelectorAll<HTMLElement>('[data-run], [data-kind=outcome]');
    let above: string | undefined;
    for (const part of parts ?? []) {
      const shown = (above = part.dataset['run'] ?? above);
      if (!part.matches('[data-kind=outcome]') || shown === undefined || unfolded.has(part)) continue;
      if (!ran.some(({ command }) => runsSame(command, shown))) continue;
      unfolded.add(part);
      part.toggleAttribute('open', true);
    }
  });
}
