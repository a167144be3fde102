import { asCommand, firstHost, shownLine } from './actions.ts';
import type { Lesson, Step } from './schema.ts';

/**
 * The commands that solve a step, one a line, for paper and for teachers. Those on another host have its name before
 * them. Empty for steps that learners solve alone.
 */
export function printedCommands(lesson: Lesson, { own, solution }: Step): string {
  if (own) return '';
  return solution
    .flatMap((action) => asCommand(lesson, action) ?? [])
    .map(({ host, line }) => `${host === firstHost(lesson) ? '' : `[${host}] `}${shownLine(line)}`)
    .join('\n');
}
