import { experiment as en } from '../en/experiment.ts';
import { experiment as ko } from '../ko/experiment.ts';

export const experimentWords = { en, ko };
