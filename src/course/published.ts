import { asLesson, type Challenge } from '../lessons/model/challenge.ts';
import type { LessonLogic, PublishedLesson } from '../lessons/formats/data.ts';
import { fullBuilder } from '../lessons/formats/full-builder.ts';
import type { Lesson } from '../lessons/model/schema.ts';

/** A lesson or guide, or a challenge together with the lesson that it is run as. */
export interface LoadedLesson {
  readonly content: Lesson;
  readonly challenge?: Challenge;
}

/** Builds a lesson from the data that its site publishes, and from its `lab.ts` if it has one. */
export function fromPublished(published: PublishedLesson, logic?: LessonLogic): LoadedLesson {
  const builder = fullBuilder(logic);
  if ('lesson' in published) return { content: builder.lesson(published.lesson) };
  const challenge = builder.challenge(published.challenge);
  return { content: asLesson(challenge), challenge };
}
