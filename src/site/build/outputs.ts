import type { Lesson } from '../../lessons/schema.ts';
import type { ShownLine } from '../../lessons/shown.ts';
import { recordingOf } from './recordings/index.ts';

/** An output that a lesson shows; all languages share it. */
export async function shownOutput(lesson: Lesson, step: string, name: string): Promise<readonly ShownLine[]> {
  const outputs = (await recordingOf('outputs', lesson)).get(step);
  if (!outputs) throw new Error(`${lesson.id}: no step ${step}`);
  const lines = outputs.get(name);
  if (!lines) throw new Error(`${lesson.id}/${step}: no output ${name}`);
  return lines;
}
