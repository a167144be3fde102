import { existsSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { DiskFolder } from '../course/disk-folder.ts';
import { CourseError, type Course } from '../course/index.ts';
import { proveLesson } from '../course/prove.ts';
import { withHealthyClaims } from '../lessons/model/challenge.ts';
import { CourseReader } from '../publish/course-reader.ts';

const hasCourseFile = (folder: string): boolean => existsSync(join(folder, 'course.yaml'));

/** The course that a folder is, or is a lesson or challenge of; undefined for any other path. */
export function courseOf(path: string): string | undefined {
  if (hasCourseFile(path)) return path;
  return existsSync(join(path, 'lab.yaml')) ? [join(path, '..'), join(path, '../..')].find(hasCourseFile) : undefined;
}

/** Proves a course, or one folder in it, and prints a line for each lesson. Returns whether they all passed. */
export async function proveCourse(path: string, root: string): Promise<boolean> {
  const { course } = (await printMistakes(() => new CourseReader(root).read())) ?? {};
  return course !== undefined && proveLessons(course, root, path);
}

/** Like `proveCourse`, for a course that has been read already. */
export async function proveLessons(course: Course, root: string, path = root): Promise<boolean> {
  // Lessons that a course includes from ours have no folder in it, and are proven already.
  const own = course.lessons.filter(({ id }) => course.references.has(id));
  const all = [
    ...own.map((lesson) => ({ lesson, folder: join(root, lesson.id) })),
    ...course.guides.map((lesson) => ({ lesson, folder: join(root, 'guide', lesson.id) })),
    ...course.challenges.map((each) => ({
      lesson: withHealthyClaims(each),
      folder: join(root, 'challenges', each.id),
    })),
  ];
  const chosen = all.filter(({ folder }) => path === root || resolve(folder) === resolve(path));
  let allPassed = chosen.length > 0 || path === root;
  if (!allPassed) process.stdout.write(`${path}: a lesson needs a text file, such as en.mdx\n`);
  for (const { lesson, folder } of chosen) {
    const passed = await printMistakes(() => proveLesson(lesson, new DiskFolder(folder)).then(() => true));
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
