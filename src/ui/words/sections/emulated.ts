import { emulated as en } from '../en/emulated.ts';
import { emulated as ko } from '../ko/emulated.ts';

export const emulatedWords = { en, ko };
