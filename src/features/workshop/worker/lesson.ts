import type { Folder } from '../../../course/files/folder.ts';
import { readLessonFolder, type LessonSource } from '../../../course/read/lesson-folder.ts';
import { withTests } from '../../../course/read/lesson-tests.ts';
import { MemoryFolder } from '../../../course/files/memory-folder.ts';
import { CourseError, Mistakes, type Mistake } from '../../../course/mistakes.ts';
import { languageOf } from '../../../course/files/names.ts';
import { proveLesson } from '../../../course/prove/prove-lesson.ts';
import { finish } from '../../../course/prove/prove.ts';
import { proveExperiment } from '../../../course/prove/prove-experiments.ts';
import { textFilesIn } from '../../../course/text/translations.ts';
import { fullBuilder } from '../../../lessons/formats/full-builder.ts';
import { recordOutputs } from '../../../lessons/run/outputs.ts';
import type { Lesson } from '../../../lessons/model/schema.ts';
import { languages } from '../../../i18n/text.ts';
import { exerciseIn } from '../ui/editor/draft.ts';
import { runExerciseJob } from './exercise.ts';
import type { Job, JobResult, Outputs, ParsedLesson } from '../ui/editor/protocol.ts';
import { brokenReferences } from '../../../ui/render/references.ts';
import { glossary } from '../../../ui/words/glossary.ts';

/** Does a job of the workshop's editor, with the parser and the proof that the command line uses. */
export async function runJob(job: Job): Promise<JobResult> {
  const [mistakes, warnings] = [new Mistakes(), new Mistakes()];
  try {
    const json = exerciseIn(job.draft);
    if (json !== undefined) return await runExerciseJob(job, json);
    const result = await attempt(job, mistakes, warnings);
    return { ...result, mistakes: mistakes.all, warnings: warnings.all };
  } catch (error) {
    if (!(error instanceof CourseError)) return { mistakes: [], failure: String(error) };
    for (const mistake of error.mistakes) mistakes.add(mistake);
    return { mistakes: mistakes.all, warnings: warnings.all };
  }
}

/** @param mistakes collects those that don't stop the job: dead links and unknown terms */
async function attempt(
  { kind, draft, language }: Job,
  mistakes: Mistakes,
  warnings: Mistakes,
): Promise<Omit<JobResult, 'mistakes'>> {
  if (draft.files.has('lab.ts')) {
    const message = "The workshop can't run code. Describe the lab in lab.yaml, and remove this file.";
    throw new CourseError([{ file: 'lab.ts', line: 1, message }]);
  }
  const folder = new MemoryFolder(draft.id, draft.files);
  const main = readEdition(folder, undefined);
  const others = textFilesIn(folder)
    .map(languageOf)
    .filter((each) => !languages.some((known) => known === each));
  const editions = new Map(others.map((each) => [each, readEdition(folder, each)]));
  for (const edition of [main, ...editions.values()]) {
    for (const mistake of edition.broken) mistakes.add(mistake);
    for (const warning of edition.warnings) warnings.add(warning);
  }

  if (kind === 'record') return { outputs: await outputsOf(main.lesson) };
  if (kind === 'prove') for (const warning of await proveLesson(main.lesson, folder)) warnings.add(warning);
  if (kind === 'prove') for (const spec of main.experiments) await proveExperiment(spec, folder);
  return { lesson: (editions.get(language) ?? main).parsed };
}

/** Reads the lesson as the only one of a course, which is how it is exported. */
function readEdition(
  folder: Folder,
  edition: string | undefined,
): Pick<LessonSource, 'experiments' | 'warnings'> & { lesson: Lesson; parsed: ParsedLesson; broken: Mistake[] } {
  const { data, documents, steps, experiments, references, warnings } = readLessonFolder(folder, {
    number: 1,
    edition,
  });
  const builder = fullBuilder();
  const lesson = withTests(builder.lesson(data), folder, steps, builder);
  const broken = brokenReferences({
    isBuiltIn: false,
    lessons: [lesson],
    guides: [],
    challenges: [],
    documents: new Map([[lesson.id, documents]]),
    references: new Map([[lesson.id, references]]),
  });
  const terms = glossary
    .flatMap((part) => part.terms)
    .filter(({ id }) => references.some(({ kind, target }) => kind === 'term' && target === id))
    .map(({ id, means }) => [id, means] as const);
  return {
    lesson,
    parsed: { data: data, documents, terms: Object.fromEntries(terms) },
    broken,
    experiments,
    warnings,
  };
}

async function outputsOf(lesson: Lesson): Promise<Outputs> {
  const steps = [...(await finish(recordOutputs(lesson)))];
  return Object.fromEntries(
    steps.flatMap(([step, outputs]) => [...outputs].map(([name, lines]) => [`${step}/${name}`, lines])),
  );
}
