import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { CourseError, CourseFolder, loadCourse } from '../course/index.ts';
import { proveLesson } from '../course/prove.ts';
import { asLesson } from '../lessons/challenge.ts';

export const isCourse = (path: string): boolean => existsSync(join(path, 'course.yaml'));

/** Proves every lesson and challenge of a course, and prints a line for each. Returns whether they all passed. */
export async function proveCourse(root: string): Promise<boolean> {
  const course = await printMistakes(() => loadCourse(new CourseFolder(root)));
  if (!course) return false;
  let allPassed = true;
  for (const lesson of [...course.lessons, ...course.guides, ...course.challenges.map(asLesson)]) {
    const folder = join(
      root,
      { guide: 'guide', challenge: 'challenges', lesson: '' }[lesson.kind ?? 'lesson'],
      lesson.id,
    );
    const passed = await printMistakes(() => proveLesson(lesson, folder).then(() => true));
    if (passed) process.stdout.write(`${folder}: every step starts unsolved and can be solved\n`);
    else allPassed = false;
  }
  return allPassed;
}

/** The result of some work; undefined if it found mistakes. */
async function printMistakes<T>(work: () => Promise<T>): Promise<T | undefined> {
  try {
    return await work();
  } catch (error) {
    if (!(error instanceof CourseError)) throw error;
    process.stdout.write(`${error.message}\n`);
    return undefined;
  }
}
