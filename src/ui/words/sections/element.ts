import { element as en } from '../en/element.ts';
import { element as ko } from '../ko/element.ts';

export const elementWords = { en, ko };
