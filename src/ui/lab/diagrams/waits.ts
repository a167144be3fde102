/** A span of the lab's time in whole seconds, rounded up. */
export const seconds = (span: number): number => Math.ceil(span / 1_000_000);

/** How much of a wait is over, from 0 to 1. */
export const shareOf = ({ from, until }: { from: number; until: number }, now: number): number =>
  (now - from) / (until - from);
