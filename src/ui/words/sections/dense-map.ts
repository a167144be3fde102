import { denseMap as en } from '../en/dense-map.ts';
import { denseMap as ko } from '../ko/dense-map.ts';

export const denseMapWords = { en, ko };
