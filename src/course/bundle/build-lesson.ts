import type { PublishedLesson } from '../../lessons/formats/data.ts';
import { fromPublished, type LoadedLesson } from '../published.ts';
import { logicOf } from './lesson-logic.ts';

/** Builds a lesson of any course from its published data. */
export function buildLesson(id: string, published: PublishedLesson): LoadedLesson {
  return fromPublished(published, logicOf(id, published));
}
