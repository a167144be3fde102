export { servicesAsImported } from './compare.ts';
export { differencesOf } from './differences.ts';
export { saveTwinLine, twinLine } from './line.ts';
export { emptyFile, leftOut } from './placeholders.ts';
export { twinOf, TwinError, type TwinFault, type TwinLab } from './twin.ts';
