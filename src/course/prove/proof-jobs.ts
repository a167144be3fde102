import { withHealthyClaims } from '../../lessons/model/challenge.ts';
import type { Lesson } from '../../lessons/model/schema.ts';
import { folderAt } from '../files/lab-file-folder.ts';
import { CourseFolder } from '../read/course-folder.ts';
import { loadChallenge, loadLesson } from '../read/load.ts';
import { partProver, type Part, type Proof, type ProvePart } from './prove-lesson.ts';

/** A part of a proof, with all that a thread needs to find its lesson. */
export interface ProofJob {
  /** The course's folder. */
  readonly root: string;
  readonly isBuiltIn: boolean;
  readonly id: string;
  /** The lesson's folder or lab file. */
  readonly path: string;
  readonly part: Part;
}

/** The most lessons whose labs are kept. Only a few are being proved at any time. */
const mostKept = 10;

/**
 * Returns a function that proves one job at a time.
 * @param find by default, it reads the lesson from the disk, since a lesson's checks can't be sent to a thread
 */
export function jobProver(
  find: (job: ProofJob) => Lesson | Promise<Lesson> = readLesson,
): (job: ProofJob) => Promise<Proof> {
  const provers = new Map<string, ProvePart>();
  return async (job) => {
    const provePart = provers.get(job.path) ?? partProver(await find(job), folderAt(job.path));
    provers.set(job.path, provePart);
    if (provers.size > mostKept) provers.delete(provers.keys().next().value!);
    return provePart(job.part);
  };
}

async function readLesson({ root, isBuiltIn, id, path }: ProofJob): Promise<Lesson> {
  const folder = new CourseFolder(root, { isBuiltIn, only: path });
  const outline = folder.outline();
  return outline.challenges.includes(id)
    ? withHealthyClaims(await loadChallenge(folder.challenge(id, outline)))
    : loadLesson(folder.lesson(id, outline));
}
