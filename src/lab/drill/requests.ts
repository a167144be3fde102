import type { Input, ScriptLine } from '../port.ts';

/** The learner no longer wants the results of their test. It's in the script, so that a reload doesn't start it again. */
export const stopTest = { type: 'mark', name: 'test stopped' } as const satisfies Input;
/** Stops a test as if it had never been asked for, so that the one before it counts again. */
export const withdrawTest = { type: 'mark', name: 'test withdrawn' } as const satisfies Input;

export const withdrawsTest = (input: Input): boolean => input.type === 'mark' && input.name === withdrawTest.name;

/** Whether an input makes the drills that are under way obsolete. */
export const endsTest = (input: Input): boolean =>
  input.type === 'drill.request' || withdrawsTest(input) || (input.type === 'mark' && input.name === stopTest.name);

/** The index of the line at which the latest test began that hasn't been withdrawn, or -1. */
export function latestRequest(lines: readonly ScriptLine[]): number {
  const requests: number[] = [];
  for (const [i, { input }] of lines.entries())
    if (input.type === 'drill.request') requests.push(i);
    else if (withdrawsTest(input)) requests.pop();
  return requests.at(-1) ?? -1;
}
