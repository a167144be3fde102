import { scorm as en } from '../en/scorm.ts';
import { scorm as ko } from '../ko/scorm.ts';

export const scormWords = { en, ko };
