/* The units of a lab's time, for the layers that don't import the emulator. */

export { hour, millisecond, minute, second, type Micros } from '../emulator/sim/time.ts';
