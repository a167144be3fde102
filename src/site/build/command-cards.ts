import { usagesOf, type Usage } from '../derived/taught-commands.ts';
import { documentsOf, lessons } from './lessons.ts';

/** The commands that each lesson teaches, by lesson. */
export const commandCards: ReadonlyMap<string, readonly Usage[]> = new Map(
  lessons.map((lesson) => [lesson.id, usagesOf(documentsOf(lesson))]),
);

/** The commands of the whole course, in its order. */
export const usages: readonly Usage[] = [...commandCards.values()].flat();
