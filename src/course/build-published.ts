import { asLesson, type Challenge } from '../lessons/model/challenge.ts';
import { LessonBuilder, type LessonLogic, type PublishedLesson } from '../lessons/formats/data.ts';
import type { CheckLibrary } from '../lessons/checks/make.ts';
import type { Lesson } from '../lessons/model/schema.ts';

/** A lesson or guide, or a challenge together with the lesson that it is run as. */
export interface LoadedLesson {
  readonly content: Lesson;
  readonly challenge?: Challenge;
}

/**
 * Like `fromPublished`, for code that mustn't import every check.
 * @throws MissingCheckError if the lesson uses a check that the library lacks
 */
export function buildPublished(library: CheckLibrary, published: PublishedLesson, logic?: LessonLogic): LoadedLesson {
  const builder = new LessonBuilder(library, logic);
  if ('lesson' in published) return { content: builder.lesson(published.lesson) };
  const challenge = builder.challenge(published.challenge);
  return { content: asLesson(challenge), challenge };
}
