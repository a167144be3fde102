export { reportsLimit, withoutKeyWarnings, withoutSettingWarnings } from '../../emulator/text/limits.ts';
