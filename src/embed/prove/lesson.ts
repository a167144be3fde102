import { readLessonFolder } from '../../course/lesson-folder.ts';
import { withTests } from '../../course/lesson-tests.ts';
import { MemoryFolder } from '../../course/memory-folder.ts';
import { CourseError } from '../../course/mistakes.ts';
import { finish, proveLesson } from '../../course/prove.ts';
import * as library from '../../lessons/checks/library.ts';
import { LessonBuilder } from '../../lessons/data.ts';
import { recordOutputs } from '../../lessons/outputs.ts';
import type { Lesson } from '../../lessons/schema.ts';
import type { Job, JobResult, Outputs } from '../../site/components/workshop/lesson/protocol.ts';
import { termsOf } from './terms.ts';

/** Does a job of the workshop's lesson editor, with the parser and the proof that the command line uses. */
export async function runJob(job: Job): Promise<JobResult> {
  try {
    return await attempt(job);
  } catch (error) {
    return error instanceof CourseError ? { mistakes: error.mistakes } : { mistakes: [], failure: String(error) };
  }
}

async function attempt({ kind, draft: { id, files } }: Job): Promise<JobResult> {
  if (files.has('lab.ts')) {
    const message = "The workshop can't run lab.ts. Delete it here, or work on this lesson with swarmbox dev.";
    return { mistakes: [{ file: 'lab.ts', line: 1, message }] };
  }
  const folder = new MemoryFolder(id, files);
  const { data, documents, steps } = readLessonFolder(folder, { number: 1 });
  const builder = new LessonBuilder(library);
  const lesson = withTests(builder.lesson(data!), folder, steps, builder);
  if (kind === 'record') return { mistakes: [], outputs: await outputsOf(lesson) };
  const terms = termsOf(documents, folder);
  if (kind === 'prove') await proveLesson(lesson, folder);
  return { mistakes: [], lesson: { data: data!, documents, terms } };
}

async function outputsOf(lesson: Lesson): Promise<Outputs> {
  const steps = [...(await finish(recordOutputs(lesson)))];
  return Object.fromEntries(
    steps.flatMap(([step, outputs]) => [...outputs].map(([name, lines]) => [`${step}/${name}`, lines])),
  );
}
