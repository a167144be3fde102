import type { Lesson } from '../../../lessons/model/schema.ts';

/** Whether a lesson's lab runs commands before its first step. */
export const startsWithSetUp = ({ prepared, setup, steps }: Lesson): boolean =>
  Boolean(prepared ?? setup ?? steps[0]?.setup);
