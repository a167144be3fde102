import { createHash } from 'node:crypto';
import { join, resolve } from 'node:path';
import { withHealthyClaims } from '../../lessons/model/challenge.ts';
import { drillOf } from '../../lessons/model/drills.ts';
import type { Lesson } from '../../lessons/model/schema.ts';
import { Pool, type Threads } from '../../threads/pool.ts';
import type { DiskCache } from '../files/disk-cache.ts';
import type { Folder } from '../files/folder.ts';
import { folderAt } from '../files/lab-file-folder.ts';
import type { Course } from '../index.ts';
import { isSingleLesson } from '../read/single-lesson.ts';
import { gapsIn } from '../taught/gaps.ts';
import { loadVocabulary } from '../taught/vocabulary.ts';
import { jobProver, type ProofJob } from './proof-jobs.ts';
import { proveStages, stagesOf, type Part, type Proof } from './prove-lesson.ts';
import { untaughtIn } from './prove-taught.ts';

export interface ProofOptions {
  /** The folder of the only lesson or challenge to prove. */
  readonly only?: string;
  /** Keeps the proofs that have passed, until a lesson changes. */
  readonly cache?: DiskCache<Proof> | undefined;
  /** Threads that use `jobProver`, if they're worth it for this many parts and drills. */
  readonly threadsFor?: (work: number) => Threads<ProofJob, Proof> | undefined;
  /** Called with the number of parts that are done. */
  readonly onProgress?: (done: number, total: number) => void;
}

/** A lesson to prove. */
interface Subject {
  readonly lesson: Lesson;
  readonly path: string;
  readonly stages: readonly (readonly Part[])[];
  readonly revision: string;
  readonly cached: Proof | undefined;
}

/** Proves a course's own lessons, guides and challenges, and yields them in order. */
export async function* proveEach(
  course: Course,
  root: string,
  { threadsFor, onProgress, ...options }: ProofOptions = {},
): AsyncGenerator<Proof & { lesson: Lesson; path: string }> {
  const subjects = subjectsOf(course, root, options);
  // These depend on the earlier lessons, so they're never cached with a proof.
  const gaps = gapsIn(course, await loadVocabulary());
  const unproved = subjects.filter(({ cached }) => !cached);
  const work = unproved.reduce((sum, subject) => sum + workOf(subject), 0);
  const threads = threadsFor?.(work);
  const pool = new Pool(
    jobProver((job) => subjects.find(({ path }) => path === job.path)!.lesson),
    threads,
  );
  const total = unproved.flatMap(({ stages }) => stages.flat()).length;
  let done = 0;

  async function prove({ lesson: { id }, path, stages, revision }: Subject): Promise<Proof> {
    let skipped = stages.flat().length;
    const proof = await proveStages(stages, async (part) => {
      const result = await pool.run({ root, isBuiltIn: course.isBuiltIn, id, path, part });
      skipped--;
      onProgress?.(++done, total);
      return result;
    });
    done += skipped;
    if (proof.mistakes.length === 0) options.cache?.write(id, revision, proof);
    return proof;
  }

  const begun = new Map<Subject, Promise<Proof>>();
  try {
    for (const [i, subject] of subjects.entries()) {
      // A lesson's first stage is a single part, so the other threads begin with the next lessons.
      for (const next of subjects.slice(i, i + (threads?.count ?? 1)))
        if (!next.cached && !begun.has(next)) begun.set(next, prove(next));
      const { lesson, path, cached } = subject;
      const proof = cached ?? (await begun.get(subject)!);
      const untaught = untaughtIn(lesson, folderAt(path), gaps, course);
      const mistakes = [...proof.mistakes, ...(course.isBuiltIn ? untaught : [])];
      const warnings = [
        ...(course.warnings.get(lesson.id) ?? []),
        ...proof.warnings,
        ...(course.isBuiltIn ? [] : untaught),
      ];
      yield { lesson, path, ...proof, mistakes, warnings };
    }
  } finally {
    pool.close();
  }
}

function subjectsOf(course: Course, root: string, { only = root, cache }: ProofOptions): Subject[] {
  // Lessons that a course includes from ours have no folder in it, and are proven already.
  const own = course.lessons.filter(({ id }) => course.references.has(id));
  return [
    ...own.map((lesson) => ({ lesson, path: isSingleLesson(root) ? root : join(root, lesson.id) })),
    ...course.guides.map((lesson) => ({ lesson, path: join(root, 'guide', lesson.id) })),
    ...course.challenges.map((each) => ({ lesson: withHealthyClaims(each), path: join(root, 'challenges', each.id) })),
  ]
    .filter(({ path }) => only === root || resolve(path) === resolve(only))
    .map(({ lesson, path }) => {
      const revision = cache ? revisionOf(course, lesson.id, folderAt(path)) : '';
      const experiments = course.experiments.filter((each) => each.lesson === lesson.id);
      return {
        lesson,
        path,
        stages: stagesOf(lesson, experiments),
        revision,
        cached: cache?.read(lesson.id, revision),
      };
    });
}

/** A project's drills run again for each of its alternatives. */
const workOf = ({ lesson, stages }: Subject): number =>
  lesson.steps.reduce(
    (sum, { checks, alternatives = [] }) => sum + checks.filter(drillOf).length * alternatives.length,
    stages.flat().length,
  );

/** A hash of all that a proof depends on: the lesson's own files, and what it takes from its course. */
function revisionOf({ published }: Course, id: string, folder: Folder): string {
  const hash = createHash('sha256').update(JSON.stringify(published.get(id)));
  const sources = folder.entries().filter((name) => /\.(?:mdx?|yaml)$/.test(name));
  for (const name of [...sources, ...folder.filesIn('files').map((each) => `files/${each}`)])
    hash.update(`\0${folder.pathOf(name)}\0`).update(folder.read(name));
  return hash.digest('hex');
}
