import { timeline as en } from '../en/timeline.ts';
import { timeline as ko } from '../ko/timeline.ts';

export const timelineWords = { en, ko };
