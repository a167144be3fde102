import { why as en } from '../en/why.ts';
import { why as ko } from '../ko/why.ts';

export const whyWords = { en, ko };
