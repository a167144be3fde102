import type { routesDiagramWords } from '../../../words/sections/routes-diagram.ts';

export type Words = (typeof routesDiagramWords)['en'];
