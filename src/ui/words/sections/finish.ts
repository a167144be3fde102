import { finish as en } from '../en/finish.ts';
import { finish as ko } from '../ko/finish.ts';

export const finishWords = { en, ko };
