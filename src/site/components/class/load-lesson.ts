import { challenges, lessons } from '../../../course/loaders.ts';
import { asLesson } from '../../../lessons/challenge.ts';
import type { Lesson } from '../../../lessons/schema.ts';

/** Loads a lesson, or a challenge as one; undefined where there is none of that name. */
export async function loadLesson(id: string): Promise<Lesson | undefined> {
  if (Object.hasOwn(lessons, id)) return (await lessons[id]!()).default;
  return Object.hasOwn(challenges, id) ? asLesson((await challenges[id]!()).default) : undefined;
}
