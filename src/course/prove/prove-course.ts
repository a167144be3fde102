import { createHash } from 'node:crypto';
import { join, resolve } from 'node:path';
import { withHealthyClaims } from '../../lessons/model/challenge.ts';
import type { Lesson } from '../../lessons/model/schema.ts';
import type { DiskCache } from '../files/disk-cache.ts';
import type { Folder } from '../files/folder.ts';
import { folderAt } from '../files/lab-file-folder.ts';
import type { Course } from '../index.ts';
import { CourseError, type Mistake } from '../mistakes.ts';
import { isSingleLesson } from '../read/single-lesson.ts';
import { proveExperiment, resultLines } from './prove-experiments.ts';
import { proveLesson } from './prove.ts';

export interface Proof {
  /** The lesson has passed if there are none. */
  readonly mistakes: readonly Mistake[];
  readonly warnings: readonly Mistake[];
  /** What its experiments have measured, as lines to print. */
  readonly results: readonly string[];
}

/**
 * Proves a course's own lessons, guides and challenges, one after the other.
 * @param path the folder of the only one to prove
 * @param cache keeps the proofs that have passed, until a lesson changes
 */
export async function* proveEach(
  course: Course,
  root: string,
  path = root,
  cache?: DiskCache<Proof>,
): AsyncGenerator<Proof & { lesson: Lesson; path: string }> {
  // Lessons that a course includes from ours have no folder in it, and are proven already.
  const own = course.lessons.filter(({ id }) => course.references.has(id));
  const all = [
    ...own.map((lesson) => ({ lesson, path: isSingleLesson(root) ? root : join(root, lesson.id) })),
    ...course.guides.map((lesson) => ({ lesson, path: join(root, 'guide', lesson.id) })),
    ...course.challenges.map((each) => ({ lesson: withHealthyClaims(each), path: join(root, 'challenges', each.id) })),
  ];
  for (const each of all.filter((one) => path === root || resolve(one.path) === resolve(path))) {
    const [{ id }, folder] = [each.lesson, folderAt(each.path)];
    const revision = cache ? revisionOf(course, id, folder) : '';
    const cached = cache?.read(id, revision);
    const proof = cached ?? (await proofOf(course, each.lesson, folder));
    if (!cached && proof.mistakes.length === 0) cache?.write(id, revision, proof);
    yield { ...each, ...proof, warnings: [...(course.warnings.get(id) ?? []), ...proof.warnings] };
  }
}

async function proofOf(course: Course, lesson: Lesson, folder: Folder): Promise<Proof> {
  try {
    const warnings = await proveLesson(lesson, folder);
    const results: string[] = [];
    for (const spec of course.experiments.filter((each) => each.lesson === lesson.id))
      results.push(...resultLines(spec, await proveExperiment(spec, folder)));
    return { mistakes: [], warnings, results };
  } catch (error) {
    if (!(error instanceof CourseError)) throw error;
    return { mistakes: error.mistakes, warnings: [], results: [] };
  }
}

/** A hash of all that a proof depends on: the lesson's own files, and what it takes from its course. */
function revisionOf({ published }: Course, id: string, folder: Folder): string {
  const hash = createHash('sha256').update(JSON.stringify(published.get(id)));
  const sources = folder.entries().filter((name) => /\.(?:mdx?|yaml)$/.test(name));
  for (const name of [...sources, ...folder.filesIn('files').map((each) => `files/${each}`)])
    hash.update(`\0${folder.pathOf(name)}\0`).update(folder.read(name));
  return hash.digest('hex');
}
