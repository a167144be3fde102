import { challenges, lessons } from '../../src/course/loaders.ts';
import type { Challenge } from '../../src/lessons/model/challenge.ts';
import type { Lesson } from '../../src/lessons/index.ts';

/** Reads one lesson from `content/`, for tests that don't need the whole course. */
export const readLesson = async (id: string): Promise<Lesson> => (await lessons[id]!()).default;

export const readChallenge = async (id: string): Promise<Challenge> => (await challenges[id]!()).default;
