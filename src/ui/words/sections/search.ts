import { search as en } from '../en/search.ts';
import { search as ko } from '../ko/search.ts';

export const searchWords = { en, ko };
