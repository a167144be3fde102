import type { Co } from '../../emulator/sim/index.ts';

/** The result of a coroutine that does not wait; undefined if it waits or fails. */
export function peek<T>(co: Co<T>): T | undefined {
  try {
    const result = co.next();
    if (result.done) return result.value;
    co.return(undefined as T);
  } catch {
    // An error of the control API means that the manager has no data at present.
  }
  return undefined;
}
