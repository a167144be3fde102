import { home as en } from '../en/home.ts';
import { home as ko } from '../ko/home.ts';

export const homeWords = { en, ko };
