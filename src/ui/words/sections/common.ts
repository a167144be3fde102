import { common as en } from '../en/common.ts';
import { common as ko } from '../ko/common.ts';

export const commonWords = { en, ko };
