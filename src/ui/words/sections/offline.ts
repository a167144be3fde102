import { offline as en } from '../en/offline.ts';
import { offline as ko } from '../ko/offline.ts';

export const offlineWords = { en, ko };
