import { importErrors as en } from '../en/import-errors.ts';
import { importErrors as ko } from '../ko/import-errors.ts';

export const importErrorWords = { en, ko };
