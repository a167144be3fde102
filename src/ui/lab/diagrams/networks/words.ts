import type { networksDiagramWords } from '../../../words/sections/networks-diagram.ts';

export type Words = (typeof networksDiagramWords)['en'];
