import { findNodeAtLocation, parseTree } from 'jsonc-parser';
import type { Mistake } from '../../../course/mistakes.ts';
import { finish } from '../../../course/prove/prove.ts';
import { localeOf } from '../../../i18n/text.ts';
import { prove, type Problem } from '../../../lessons/formats/exercise/prove.ts';
import { readExerciseData } from '../../../lessons/formats/exercise/read.ts';
import { markdownWarnings } from '../../../lessons/formats/exercise/warnings.ts';
import { fullBuilder } from '../../../lessons/formats/full-builder.ts';
import { textOfExercise } from '../../../ui/embedded/lesson-text.ts';
import type { Path } from '../../../validation/mistake.ts';
import { exerciseFile } from '../ui/editor/draft.ts';
import type { Job, JobResult } from '../ui/editor/protocol.ts';
import { mistakeInForm, placeInWords } from '../ui/form/places.ts';
import { workshopWords } from '../words/index.ts';

/** The line of the value at a path or, if there is none, of the nearest value around it. */
function lineOf(json: string, path: Path): number {
  const tree = parseTree(json);
  const around = path.map((_, i) => tree && findNodeAtLocation(tree, path.slice(0, i + 1))).findLast(Boolean);
  return json.slice(0, around?.offset ?? 0).split('\n').length;
}

/** Does a job for an exercise, with the reader and the proof that the command line uses. */
export async function runExerciseJob({ kind, language }: Job, source: string): Promise<JobResult> {
  const locale = localeOf(language);
  const data = readExerciseData(source);
  if ('mistakes' in data) {
    const mistakes = data.mistakes.map((each) => ({
      file: exerciseFile,
      line: each.position?.line ?? (each.path.length > 0 ? lineOf(source, each.path) : 1),
      message: mistakeInForm(each, locale),
    }));
    return { mistakes };
  }
  const atItsLine = ({ place, what }: Problem): Mistake => ({
    file: exerciseFile,
    line: lineOf(
      source,
      place.match(/\w+/g)!.map((key) => (/^\d/.test(key) ? Number(key) : key)),
    ),
    message: `${placeInWords(place, workshopWords[locale])}: ${what[locale].replaceAll('`', '')}`,
  });
  const exercise = { ...data, lesson: fullBuilder().lesson(data.lesson) };
  const { documents } = textOfExercise(exercise);
  return {
    mistakes: kind === 'prove' ? (await finish(prove(exercise))).map(atItsLine) : [],
    warnings: markdownWarnings(exercise).map(atItsLine),
    lesson: { data: data.lesson, documents, terms: {}, exercise: { source, run: data.run } },
  };
}
