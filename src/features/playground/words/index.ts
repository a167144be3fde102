import { playground as playgroundEn } from './en/playground.ts';
import { playground as playgroundKo } from './ko/playground.ts';

export const playgroundWords = { en: playgroundEn, ko: playgroundKo };

export type PlaygroundWords = typeof playgroundEn;
