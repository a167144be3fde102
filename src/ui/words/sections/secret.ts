import { secrets as en } from '../en/secrets.ts';
import { secrets as ko } from '../ko/secrets.ts';

export const secretWords = { en, ko };
