import type { Clock, Micros } from '../sim/index.ts';

/** A timer that a diagram can show, on the clock's steady time. */
export interface Wait {
  readonly from: Micros;
  readonly until: Micros;
}

export const waitOf = ({ steady }: Clock, length: Micros): Wait => ({ from: steady, until: steady + length });
