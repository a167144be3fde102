import { vi } from 'vitest';
import { withoutMarkup } from '../../../src/course/prove/prove-tests.ts';
import { perform, type Action, type Lesson, type Text } from '../../../src/lessons/index.ts';
import type { CommandResult, LocalLab } from '../../../src/lessons/run/local-lab.ts';
import { runWork, second } from './lesson-lab.ts';

/** A check's message as the learner reads it. */
export const asRead = (message: Text | undefined): Text | undefined =>
  message && { en: withoutMarkup(message.en), ko: withoutMarkup(message.ko) };

/**
 * Performs actions, then lets time pass. `solved` is whether all checks held together at any moment, even while a command
 * ran: the page marks a step as solved for good at the first such moment.
 */
export async function attempt(
  lab: LocalLab,
  lesson: Lesson,
  actions: readonly Action[],
  seconds: number,
): Promise<{ results: CommandResult[]; solved: boolean }> {
  const { tracker } = lab;
  const { update } = tracker;
  let solved = false;
  const watched = vi.spyOn(tracker, 'update').mockImplementation((view) => {
    const standing = update(view);
    solved ||= standing.met;
    // A mock keeps its arguments, and there are thousands of views.
    watched.mockClear();
    return standing;
  });
  const results = await runWork(lab.run(perform(lesson, actions, `attempt at ${lab.lab.now}`, lab.view)));
  await runWork(lab.advance(seconds * second));
  watched.mockRestore();
  return { results, solved };
}
