import * as preloaded from '../../lessons/checks/definitions/preloaded.ts';
import { MissingCheckError } from '../../lessons/checks/make.ts';
import type { PublishedLesson } from '../../lessons/formats/data.ts';
import { buildPublished, type LoadedLesson } from '../build-published.ts';
import { logicOf } from './lesson-logic.ts';

/** Like `buildLesson`, but loads the checks that are rare or slow to import only if the lesson uses one of them. */
export async function buildPageLesson(id: string, published: PublishedLesson): Promise<LoadedLesson> {
  const logic = logicOf(id, published);
  try {
    return buildPublished(preloaded, published, logic);
  } catch (error) {
    if (!(error instanceof MissingCheckError)) throw error;
    return buildPublished(await import('../../lessons/checks/definitions/index.ts'), published, logic);
  }
}
