import { readdirSync } from 'node:fs';
import { lessons } from '../../../content/lessons.ts';
import { asLesson, type Challenge } from '../../../src/lessons/challenge.ts';
import type { Lesson } from '../../../src/lessons/index.ts';

const challengeFolder = new URL('../../../content/challenges/', import.meta.url);

/** A challenge as a lesson of one step, which ends with the commands that show a healthy swarm. */
function withHealthyClaims(challenge: Challenge): Lesson {
  const lesson = asLesson(challenge);
  const steps = lesson.steps.map((step) => ({
    ...step,
    expects: [...(step.expects ?? []), ...(challenge.healthy ?? [])],
  }));
  return { ...lesson, steps };
}

/** Loads all lessons in the order of the course, followed by the challenges. */
export async function loadCourse(): Promise<Lesson[]> {
  const taught = await Promise.all(Object.values(lessons).map(async (load) => (await load()).default));
  const challenges = await Promise.all(
    readdirSync(challengeFolder).map(
      async (file) => ((await import(new URL(file, challengeFolder).href)) as { default: Challenge }).default,
    ),
  );
  return [...taught, ...challenges.sort((a, b) => a.number - b.number).map(withHealthyClaims)];
}

/** The lessons and challenges that a command line names. Ends the program if one of them does not exist. */
export function select(course: readonly Lesson[], names: readonly string[]): Lesson[] {
  return names.map((name) => {
    const lesson = course.find(({ id }) => id === name);
    if (lesson) return lesson;
    console.error(`There is no lesson or challenge "${name}". Choose from: ${course.map(({ id }) => id).join(', ')}`);
    return process.exit(2);
  });
}
