import type { routesDiagramWords } from '../../../words/sections.ts';

export type Words = (typeof routesDiagramWords)['en'];
