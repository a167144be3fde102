import * as library from '../lessons/checks/definitions/index.ts';
import type { LessonLogic, PublishedLesson } from '../lessons/formats/data.ts';
import { buildPublished, type LoadedLesson } from './build-published.ts';

export type { LoadedLesson };

/** Builds a lesson from the data that its site publishes, and from its `lab.ts` if it has one. */
export const fromPublished = (published: PublishedLesson, logic?: LessonLogic): LoadedLesson =>
  buildPublished(library, published, logic);
