import type { Lesson } from '../../../lessons/schema.ts';
import { currentRecorder } from './current.ts';
import { record, type RecordingKind, type Recordings } from './record.ts';

const recordedHere = new WeakMap<Lesson, { [Kind in RecordingKind]?: Promise<Recordings[Kind]> }>();

/**
 * A recording of a lesson, for a page. A build has started it in another thread. The development server makes it here,
 * once for each version of the lesson.
 */
export function recordingOf<Kind extends RecordingKind>(kind: Kind, lesson: Lesson): Promise<Recordings[Kind]> {
  const known = recordedHere.get(lesson) ?? {};
  const recording = currentRecorder()?.get(kind, lesson.id) ?? known[kind] ?? record(kind, lesson);
  recordedHere.set(lesson, { ...known, [kind]: recording });
  return recording;
}
