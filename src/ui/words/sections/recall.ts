import { recall as en } from '../en/recall.ts';
import { recall as ko } from '../ko/recall.ts';

export const recallWords = { en, ko };
