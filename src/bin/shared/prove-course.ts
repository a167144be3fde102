import { existsSync, readdirSync, statSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import type { ProgressLine } from '../../cli/progress-line.ts';
import { isLabFile } from '../../course/files/lab-file-folder.ts';
import { CourseError, type Course } from '../../course/index.ts';
import { warningLine } from '../../course/mistakes.ts';
import { isTextFile } from '../../course/files/names.ts';
import { proveEach } from '../../course/prove/prove-course.ts';
import { isSingleLesson } from '../../course/read/single-lesson.ts';
import { CourseReader } from '../../publish/course-reader.ts';
import { printFindings } from './own-labs.ts';
import { threadsFor } from './proof-threads.ts';

const hasCourseFile = (folder: string): boolean => existsSync(join(folder, 'course.yaml'));

/** A course's folder, and perhaps that of the only lesson or challenge to prove. */
export interface ProofTarget {
  readonly root: string;
  readonly only?: string;
}

/** What a lab file or a path within a course stands for; undefined for any other path, and for JSON exercises. */
export function targetOf(path: string): ProofTarget | undefined {
  if (!statSync(path, { throwIfNoEntry: false })?.isFile()) return folderTarget(path);
  if (/\.json$/i.test(path)) return undefined;
  if (isLabFile(path)) return { root: path };
  for (let folder = dirname(path); resolve(folder) !== resolve(folder, '..'); folder = join(folder, '..')) {
    const target = folderTarget(folder);
    if (target) return target;
  }
  return undefined;
}

function folderTarget(folder: string): ProofTarget | undefined {
  if (hasCourseFile(folder)) return { root: folder };
  const root = [join(folder, '..'), join(folder, '../..')].find(hasCourseFile);
  if (!existsSync(folder)) return undefined;
  if (root === undefined) return isSingleLesson(folder) ? { root: folder } : undefined;
  const isLesson = readdirSync(folder).some((name) => name === 'lab.yaml' || isTextFile(name));
  return isLesson ? { root, only: folder } : undefined;
}

/** Proves a course, or one folder in it, and prints a line for each lesson. Returns whether they all passed. */
export async function proveCourse({ root, only }: ProofTarget, progress: ProgressLine): Promise<boolean> {
  progress.show('Reading the course');
  const { course, warnings = [] } = (await printMistakes(() => new CourseReader(root, { only }).read())) ?? {};
  for (const warning of warnings) process.stdout.write(`${warningLine(warning)}\n`);
  return course !== undefined && proveLessons(course, progress, root, only);
}

/** Like `proveCourse`, for a course that has been read already. */
export async function proveLessons(
  course: Course,
  progress: ProgressLine,
  root: string,
  path = root,
): Promise<boolean> {
  const activity = 'Proving the lessons';
  progress.show(activity);
  let [allPassed, isEmpty] = [true, path !== root];
  for await (const { lesson, path: folder, mistakes, warnings, results } of proveEach(course, root, {
    only: path,
    threadsFor,
    onProgress: (done, total) => progress.show(activity, { done, total }),
  })) {
    const hasChecks = lesson.steps.some(({ checks }) => checks.length > 0);
    const result = hasChecks ? 'every step starts unsolved and can be solved' : 'no mistakes, and no checks yet';
    isEmpty = false;
    if (printFindings({ mistakes, warnings }, process.stdout))
      process.stdout.write(`${[`${folder}: ${result}`, ...results].join('\n  ')}\n`);
    else allPassed = false;
  }
  progress.clear();
  if (isEmpty) process.stdout.write(`${path}: a lesson needs a text file, such as en.md or en.mdx\n`);
  return allPassed && !isEmpty;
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
