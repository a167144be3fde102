export { emptyFile, leftOut } from './clean.ts';
export { twinLine } from './line.ts';
export { twinOf, TwinError, type TwinFault, type TwinLab, type TwinOptions } from './twin.ts';
