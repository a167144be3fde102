import { mistakes as en } from '../../../validation/words/en.ts';
import { mistakes as ko } from '../../../validation/words/ko.ts';

export const mistakeWords = { en, ko };
