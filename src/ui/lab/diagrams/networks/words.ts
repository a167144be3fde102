import type { networksDiagramWords } from '../../../words/sections.ts';

export type Words = (typeof networksDiagramWords)['en'];
