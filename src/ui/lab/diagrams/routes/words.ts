import type { routesDiagramWords } from '../../../words/sections.ts';

export type Words = (typeof routesDiagramWords)['en'];

/** Cuts a rule or a log line short. */
export const shortened = (text: string, most: number): string =>
  text.length > most ? `${text.slice(0, most - 1)}…` : text;
