import * as z from 'zod/mini';
import { focusFrom } from '../../../lab/details/names.ts';
import { isPlain } from '../../../lab/script/guards.ts';
import { faultFields } from '../../model/faults.ts';
import { defaultHint } from '../../model/hints.ts';
import type { OwnRegistries } from '../../../lab/index.ts';
import type { Text } from '../../../i18n/text.ts';
import { parseJson } from '../../../validation/json.ts';
import type { Mistake } from '../../../validation/mistake.ts';
import { tooLong, validate } from '../../../validation/schemas.ts';
import { clusterFields, readTopology } from '../../notation/hosts.ts';
import type { LessonData, StepData } from '../data.ts';
import { migrateExercise } from './migrate.ts';
import { exerciseSchema, limits, sourceOf, stepId, type StepEntry } from './schemas.ts';

/* Translates a JSON exercise into lesson data. docs/reference/exercises.md describes the format. */

/** An exercise as a lesson, with the things that only exercises have. */
export interface ExerciseData {
  lesson: LessonData;
  /** The language of its texts; undefined if they are in Korean and English, or the exercise names no language. */
  lang: string | undefined;
  /** Commands that are typed into the first host's terminal when the lab has started. */
  run: readonly string[];
  /** The texts of the steps, by step. */
  texts: ReadonlyMap<string, Text>;
  /**
   * Where each step's checks are in the JSON, such as `steps[0].checks[1]`. A check with several conditions becomes several
   * checks of the lesson, so the indexes can differ.
   */
  checkPlaces?: readonly (readonly string[])[];
}

/**
 * Reads an exercise, and finds all of its mistakes at once.
 * @param source JSON text
 */
export function readExerciseData(source: string): ExerciseData | { mistakes: readonly Mistake[] } {
  if (source.length > limits.characters) return { mistakes: [{ ...tooLong(limits.characters), path: [] }] };
  const json = parseJson(source);
  if ('mistake' in json) return { mistakes: [json.mistake] };
  const exercise = migrateExercise(json.value);
  const given = isPlain(exercise) ? exercise : {};
  const mistakes: Mistake[] = [];
  // Checks and actions refer to the hosts. If those are wrong, the usual ones let us find the other mistakes.
  const cluster = z.object(clusterFields).safeParse(given).data ?? {};
  const start = readTopology(
    sourceOf((mistake) => mistakes.push(mistake)),
    cluster,
  );
  const { data, ...others } = validate(
    exerciseSchema(
      start.hosts.map(({ name }) => name),
      given,
    ),
    exercise,
  );
  if (!data || mistakes.length > 0) return { mistakes: [...mistakes, ...others.mistakes] };

  const { title = { ko: 'Docker Swarm 실습', en: 'Docker Swarm lab' }, minutes = 0, lang, setup, run, steps } = data;
  // As written, because the schema reorders fields, and a saved lab only continues under the very same header.
  const { images, logins } = given as OwnRegistries;
  return {
    lesson: {
      id: 'exercise',
      number: 0,
      title,
      minutes,
      start,
      ...((images ?? logins) && { own: { ...(images && { images }), ...(logins && { logins }) } }),
      setup,
      steps: steps.length > 0 ? steps.map(stepOf) : [freeStep(title)],
    },
    lang,
    run,
    texts: new Map(steps.flatMap((step, i) => (step.text ? [[stepId(step, i), step.text]] : []))),
    checkPlaces: steps.map(({ checks }, i) =>
      checks.flatMap((calls, n) => calls.map(() => `steps[${i}].checks[${n}]`)),
    ),
  };
}

/** The only step of a lab without a task. */
const freeStep = (title: Text): StepData => ({
  id: 'lab',
  title,
  goal: title,
  checks: [],
  hint: defaultHint,
  solution: [],
});

function stepOf(step: StepEntry, i: number): StepData {
  const { title, goal = title, setup, checks, hint, unaided, diagnosis, diagram, focus, captions, solution } = step;
  const faults = Object.entries(step.faults ?? {}).map(([id, { hint: own, why, ...actions }]) => ({
    id,
    ...actions,
    hints: own ? [own] : [],
    cause: why,
  }));
  return {
    id: stepId(step, i),
    title,
    goal,
    setup,
    checks: checks.flat().map(({ call }) => call),
    hint: hint ?? defaultHint,
    ...(!hint && faults.length === 0 && { hasNoOwnHint: true }),
    ...(unaided && { unaided: true }),
    ...(diagnosis !== undefined && { diagnosis }),
    ...(diagram && { diagram }),
    ...(focus && { focus: focusFrom(focus) }),
    ...(captions.length > 0 && { captions }),
    solution,
    ...(faults.length > 0 && faultFields({ setup, hints: hint ? [hint] : [] }, faults)),
  };
}
