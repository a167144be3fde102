import { challenges as en } from '../en/challenges.ts';
import { challenges as ko } from '../ko/challenges.ts';

export const challengeWords = { en, ko };
