import { review as reviewEn } from './en/review.ts';
import { review as reviewKo } from './ko/review.ts';

export const reviewWords = { en: reviewEn, ko: reviewKo };
