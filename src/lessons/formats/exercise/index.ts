import type { Mistake } from '../../../validation/mistake.ts';
import * as library from '../../checks/definitions/index.ts';
import type { Lesson } from '../../model/schema.ts';
import { LessonBuilder } from '../data.ts';
import { readExerciseData, type ExerciseData } from './read.ts';

/** An exercise that can be run. */
export interface Exercise extends Omit<ExerciseData, 'lesson'> {
  lesson: Lesson;
}

/** Builds the lesson of an exercise from its JSON text, or returns all of its mistakes. */
export function readExercise(source: string): Exercise | { mistakes: readonly Mistake[] } {
  const data = readExerciseData(source);
  return 'mistakes' in data ? data : { ...data, lesson: new LessonBuilder(library).lesson(data.lesson) };
}
