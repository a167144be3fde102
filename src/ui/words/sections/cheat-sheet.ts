import { cheatSheet as en } from '../en/cheat-sheet.ts';
import { cheatSheet as ko } from '../ko/cheat-sheet.ts';

export const cheatSheetWords = { en, ko };
