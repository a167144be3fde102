/* The units of a lab's time, for the layers that don't import the emulator. */

export { hour, millisecond, minute, second } from '../emulator/sim/time.ts';
export type { Micros } from '../emulator/sim/time.ts';
