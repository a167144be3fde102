import { revisions as en } from '../en/revisions.ts';
import { revisions as ko } from '../ko/revisions.ts';

export const revisionWords = { en, ko };
