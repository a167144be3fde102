export { reportsLimit } from '../../emulator/text/limits.ts';
