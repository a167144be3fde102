import { relative } from 'node:path';
import { asLesson, type Challenge } from '../../lessons/model/challenge.ts';
import { fullBuilder } from '../../lessons/formats/full-builder.ts';
import type { Lesson } from '../../lessons/model/schema.ts';
import { startOf } from '../../lessons/model/starts.ts';
import type { ChallengeSource } from './challenge-folder.ts';
import { DiskFolder, logicPath } from '../files/disk-folder.ts';
import { importLogic } from '../files/import-logic.ts';
import { challengeTests } from '../lab/schemas.ts';
import type { LessonSource } from './lesson-folder.ts';
import { withTests } from './lesson-tests.ts';
import { CourseError } from '../mistakes.ts';
import { TestFile } from './test-file.ts';

/* Turns what a folder contains into a whole lesson or challenge for Node: with its logic and tests. */

/** Reports an export that `lab.ts` lacks as a mistake in that file. */
function withLogic<T>(folder: string, build: () => T): T {
  try {
    return build();
  } catch (error) {
    const path = logicPath(folder);
    if (path === undefined) throw error;
    throw new CourseError([{ file: relative('', path), line: 1, message: (error as Error).message }]);
  }
}

/** @throws CourseError */
export async function loadLesson({ folder, data, steps }: LessonSource): Promise<Lesson> {
  const builder = fullBuilder(await importLogic(folder));
  const lesson = withLogic(folder, () => builder.lesson(data));
  return withTests(lesson, new DiskFolder(folder), steps, builder);
}

/** @throws CourseError */
export async function loadChallenge({ folder, data, checksById }: ChallengeSource): Promise<Challenge> {
  const builder = fullBuilder(await importLogic(folder));
  const challenge = withLogic(folder, () => builder.challenge(data));
  const { checks } = asLesson(challenge).steps[0]!;
  const file = TestFile.open(new DiskFolder(folder), startOf(challenge.start), builder);
  const tests = file?.read(challengeTests, ({ symptoms = [], healthy, nearMisses = [] }) => ({
    shows: file.claims(['symptoms'], symptoms),
    ...(healthy && { healthy: file.claims(['healthy'], healthy) }),
    nearMisses: file.nearMisses(['nearMisses'], nearMisses, checks, checksById),
  }));
  return { ...challenge, ...tests };
}
