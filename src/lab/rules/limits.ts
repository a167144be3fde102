export { reportsLimit, withoutFlagWarnings } from '../../emulator/text/limits.ts';
