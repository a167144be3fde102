import { compose as en } from '../en/compose.ts';
import { compose as ko } from '../ko/compose.ts';

export const composeWords = { en, ko };
