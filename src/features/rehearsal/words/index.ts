import { rehearsal as rehearsalEn } from './en/rehearsal.ts';
import { rehearsal as rehearsalKo } from './ko/rehearsal.ts';

export const rehearsalWords = { en: rehearsalEn, ko: rehearsalKo };

export type RehearsalWords = typeof rehearsalEn;
