import { project as en } from '../en/project.ts';
import { project as ko } from '../ko/project.ts';

export const projectWords = { en, ko };
