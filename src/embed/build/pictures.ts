import type { View } from '../../lab/index.ts';
import type { Lesson } from '../../lessons/schema.ts';
import { recordingOf } from '../../site/build/recordings/index.ts';

/** The cluster at the beginning of each step, by the step's ID; all languages share it. */
export const clustersOf = (lesson: Lesson): Promise<ReadonlyMap<string, View>> => recordingOf('clusters', lesson);
