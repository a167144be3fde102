import { createHash } from 'node:crypto';
import { join } from 'node:path';
import { DiskFolder } from '../../course/files/disk-folder.ts';
import type { Course } from '../../course/index.ts';
import { proveLesson } from '../../course/prove/prove.ts';
import { isSingleLesson } from '../../course/read/single-lesson.ts';
import { folderOf } from '../../lessons/model/folder.ts';
import { embeddableIn } from '../../lessons/model/embeddable.ts';
import type { LabRecordings } from '../../ui/render/site.ts';
import { clusterOf, record, type RecordingKind, type Recordings } from './record.ts';

/** Whether a value is a `Text`. Words have no effect on a lab. */
const isText = (value: unknown): boolean => typeof value === 'object' && value !== null && 'ko' in value;

/** A short name for what a lesson does in its lab. It stays the same when only words change. */
export function revisionOf({ published }: Course, id: string): string {
  const lab = JSON.stringify(published.get(id) ?? id, (_, value: unknown) => (isText(value) ? undefined : value));
  return createHash('sha256').update(lab).digest('hex').slice(0, 8);
}

/** Records lessons in this thread when a page needs them, and again only after their labs have changed. */
export class LocalRecorder {
  readonly #root: string;
  readonly #latest = new Map<string, { revision: string; recording: Promise<unknown> }>();

  /** @param root the course's folder, for messages */
  constructor(root: string) {
    this.#root = root;
  }

  /** The recordings of one version of the course. They fail with a CourseError where a lesson waits in vain. */
  of(course: Course): LabRecordings {
    return {
      outputsOf: (id) => this.#get('outputs', course, id),
      clustersOf: (id) => this.#get('clusters', course, id),
      clusterOf,
    };
  }

  #get<Kind extends RecordingKind>(kind: Kind, course: Course, id: string): Promise<Recordings[Kind]> {
    const [name, revision] = [`${id}.${kind}`, revisionOf(course, id)];
    if (this.#latest.get(name)?.revision !== revision) {
      const lesson = [...embeddableIn(course), ...course.guides].find((each) => each.id === id)!;
      const recording = record(kind, lesson).catch(async (error: unknown) => {
        // Lines may have moved by the next time, so the message is not kept.
        this.#latest.delete(name);
        // The proof fails for the same reason, and names the file and line.
        const folder = isSingleLesson(this.#root) ? this.#root : join(this.#root, folderOf(lesson));
        await proveLesson(lesson, new DiskFolder(folder));
        throw error;
      });
      this.#latest.set(name, { revision, recording });
    }
    return this.#latest.get(name)!.recording as Promise<Recordings[Kind]>;
  }
}
