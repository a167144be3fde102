import { sharing as en } from '../en/sharing.ts';
import { sharing as ko } from '../ko/sharing.ts';

export const sharingWords = { en, ko };
