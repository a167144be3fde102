import { pointing as en } from '../en/pointing.ts';
import { pointing as ko } from '../ko/pointing.ts';

export const pointingWords = { en, ko };
