import { challenges, guides, lessons } from '../../../course/loaders.ts';
import { fromPublished } from '../../../course/published.ts';
import type { PublishedLesson } from '../../../lessons/formats/data.ts';
import { asLesson } from '../../../lessons/model/challenge.ts';
import type { LessonFinder } from '../server/marks/assignments.ts';

const findOurs: LessonFinder = async (id) => {
  const table = [lessons, guides].find((each) => Object.hasOwn(each, id));
  if (table) return (await table[id]!()).default;
  return Object.hasOwn(challenges, id) ? asLesson((await challenges[id]!()).default) : undefined;
};

/** Finds lessons among those that an author's course has published, or else among ours. */
export const lessonFinder =
  (published?: ReadonlyMap<string, PublishedLesson>): LessonFinder =>
  async (id) => {
    if (!published) return findOurs(id);
    const data = published.get(id);
    if (!data?.builtIn) return data && fromPublished(data).content;
    // One of our lessons may need its lab.ts, but has its number from this course.
    const { number } = 'lesson' in data ? data.lesson : data.challenge;
    return { ...(await findOurs(id))!, number };
  };
