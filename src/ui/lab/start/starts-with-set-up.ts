import { isVisitors } from '../../../client/missing-visitors.ts';
import type { Lesson } from '../../../lessons/model/schema.ts';

/** Whether a lesson's lab runs commands before its first step. Sending visitors takes no time. */
export const startsWithSetUp = ({ prepared, setup = [], steps }: Lesson): boolean =>
  prepared !== undefined || ![...setup, ...(steps[0]?.setup ?? [])].every(isVisitors);
