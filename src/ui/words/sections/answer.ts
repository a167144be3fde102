import { answers as en } from '../en/answers.ts';
import { answers as ko } from '../ko/answers.ts';

export const answerWords = { en, ko };
