import { savedWork as en } from '../en/saved-work.ts';
import { savedWork as ko } from '../ko/saved-work.ts';

export const savedWorkWords = { en, ko };
