import type { Mistake } from '../../../course/mistakes.ts';
import { finish } from '../../../course/prove/prove.ts';
import { localeOf } from '../../../i18n/text.ts';
import { lineOfMistake, lineOfProblem } from '../../../lessons/formats/exercise/lines.ts';
import { prove, type Problem } from '../../../lessons/formats/exercise/prove.ts';
import { readExerciseData } from '../../../lessons/formats/exercise/read.ts';
import { markdownFindings } from '../../../lessons/formats/exercise/markdown-findings.ts';
import { fullBuilder } from '../../../lessons/formats/full-builder.ts';
import { textOfExercise } from '../../../ui/embedded/lesson-text.ts';
import { exerciseFile } from '../ui/editor/draft.ts';
import type { Job, JobResult } from '../ui/editor/protocol.ts';
import { mistakeInForm, placeInWords } from '../ui/form/places.ts';
import { workshopWords } from '../words/index.ts';

/** Does a job for an exercise, with the reader and the proof that the command line uses. */
export async function runExerciseJob({ kind, language }: Job, source: string): Promise<JobResult> {
  const locale = localeOf(language);
  const data = readExerciseData(source);
  if ('mistakes' in data) {
    const mistakes = data.mistakes.map((each) => ({
      file: exerciseFile,
      line: lineOfMistake(source, each),
      message: mistakeInForm(each, locale),
    }));
    return { mistakes };
  }
  const atItsLine = (problem: Problem): Mistake => ({
    file: exerciseFile,
    line: lineOfProblem(source, problem),
    message: `${placeInWords(problem.place, workshopWords[locale])}: ${problem.what[locale].replaceAll('`', '')}`,
  });
  const exercise = { ...data, lesson: fullBuilder().lesson(data.lesson) };
  const { documents } = textOfExercise(exercise);
  const { mistakes, warnings } = markdownFindings(exercise);
  return {
    mistakes: [...mistakes, ...(kind === 'prove' ? await finish(prove(exercise)) : [])].map(atItsLine),
    warnings: warnings.map(atItsLine),
    lesson: { data: data.lesson, documents, terms: {}, exercise: { source, run: data.run } },
  };
}
