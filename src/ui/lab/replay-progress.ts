import type { LabController } from '../../client/controller.ts';

/** How much of its script a lab has replayed, such as `40 %`. Undefined unless it's replaying. */
export function replayProgress({ phase, header, clock }: LabController): string | undefined {
  if (phase.is !== 'replaying') return undefined;
  const done = ((clock.value?.now ?? header.start) - header.start) / Math.max(phase.until - header.start, 1);
  return `${Math.floor(100 * Math.min(1, done))} %`;
}
