import { notFound as en } from '../en/not-found.ts';
import { notFound as ko } from '../ko/not-found.ts';

export const notFoundWords = { en, ko };
