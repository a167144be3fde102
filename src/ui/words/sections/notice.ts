import { notices as en } from '../en/notices.ts';
import { notices as ko } from '../ko/notices.ts';

export const noticeWords = { en, ko };
