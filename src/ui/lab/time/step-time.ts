import type { Step } from '../../../lessons/model/schema.ts';

/** What a small window's toolbar shows of the lab's time. The timeline comes with the clock. */
export type ShownTime = 'clock' | 'timeline' | undefined;

/** What a step uses: the timeline if it introduces that or the speed, and the clock if its solution waits. */
export function timeUsedBy(step: Pick<Step, 'introduces' | 'solution'> | undefined): ShownTime {
  if (step?.introduces?.some((control) => control === 'timeline' || control === 'speed')) return 'timeline';
  return step?.solution.some((action) => typeof action === 'object' && 'until' in action) ? 'clock' : undefined;
}
