import type { Input, ScriptLine } from '../port.ts';

/** The learner no longer wants the results of their test. It's in the script, so that a reload doesn't start it again. */
export const stopTest = { type: 'mark', name: 'test stopped' } as const satisfies Input;

/** Whether an input makes the drills that are under way obsolete. */
export const endsTest = (input: Input): boolean =>
  input.type === 'drill.request' || (input.type === 'mark' && input.name === stopTest.name);

/** The index of the line at which the latest test began, or -1. */
export const latestRequest = (lines: readonly ScriptLine[]): number =>
  lines.findLastIndex(({ input }) => input.type === 'drill.request');
