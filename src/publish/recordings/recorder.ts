import { createHash } from 'node:crypto';
import { join } from 'node:path';
import type { DiskCache } from '../../course/files/disk-cache.ts';
import type { Folder } from '../../course/files/folder.ts';
import { folderAt } from '../../course/files/lab-file-folder.ts';
import type { Course } from '../../course/index.ts';
import { proveLesson } from '../../course/prove/prove-lesson.ts';
import { isSingleLesson } from '../../course/read/single-lesson.ts';
import { folderOf } from '../../lessons/model/folder.ts';
import { embeddableIn } from '../../lessons/model/embeddable.ts';
import type { Lesson } from '../../lessons/model/schema.ts';
import type { LabRecordings } from '../../ui/render/site.ts';
import { ExperimentRecorder } from './experiment-recorder.ts';
import { clusterOf, record, startOf, type SiteRecordings } from './record.ts';

/** Whether a value is a `Text`. Words have no effect on a lab. */
const isText = (value: unknown): boolean => typeof value === 'object' && value !== null && 'ko' in value;

/** A short name for what a lesson does in its lab. It stays the same when only words or captions change. */
export function revisionOf({ published }: Course, id: string): string {
  const lab = JSON.stringify(published.get(id) ?? id, (key, value: unknown) =>
    isText(value) || (key === 'captions' && Array.isArray(value)) ? undefined : value,
  );
  return createHash('sha256').update(lab).digest('hex').slice(0, 8);
}

/** Records a lesson when a page needs it, and again only after its lab has changed. */
export class Recorder {
  /** The IDs of the lessons that it has had to play. */
  readonly played = new Set<string>();
  readonly #root: string;
  readonly #cache: DiskCache<SiteRecordings> | undefined;
  readonly #play: typeof record;
  readonly #experiments: ExperimentRecorder;
  readonly #latest = new Map<string, { revision: string; recordings: Promise<SiteRecordings> }>();

  /**
   * @param root the course's folder, for messages
   * @param cache keeps the recordings for later builds
   * @param play records a lesson; by default in this thread
   */
  constructor(root: string, cache?: DiskCache<SiteRecordings>, play = record, experiments = new ExperimentRecorder()) {
    this.#experiments = experiments;
    this.#root = root;
    this.#cache = cache;
    this.#play = play;
  }

  /** The recordings of one version of the course. They fail with a CourseError where a lesson waits in vain. */
  of(course: Course): LabRecordings {
    const lessons = new Map([...embeddableIn(course), ...course.guides].map((lesson) => [lesson.id, lesson]));
    const revisions = new Map([...lessons.keys()].map((id) => [id, revisionOf(course, id)]));
    const get = (id: string): Promise<SiteRecordings> => {
      const revision = revisions.get(id)!;
      if (this.#latest.get(id)?.revision !== revision)
        this.#latest.set(id, { revision, recordings: this.#record(lessons.get(id)!, revision) });
      return this.#latest.get(id)!.recordings;
    };
    return {
      outputsOf: async (id) => (await get(id)).outputs,
      clustersOf: async (id) => (await get(id)).clusters,
      stepsOf: async (id) => (await get(id)).steps,
      runsOf: (spec) => this.#experiments.runsOf(spec, this.#folderOf(lessons.get(spec.lesson)!)),
      clusterOf,
      startOf,
    };
  }

  #folderOf(lesson: Lesson): Folder {
    return folderAt(isSingleLesson(this.#root) ? this.#root : join(this.#root, folderOf(lesson)));
  }

  async #record(lesson: Lesson, revision: string): Promise<SiteRecordings> {
    const cached = this.#cache?.read(lesson.id, revision);
    if (cached) return cached;
    this.played.add(lesson.id);
    const recordings = await this.#play(lesson).catch(async (error: unknown) => {
      // Lines may have moved by the next time, so the message is not kept.
      this.#latest.delete(lesson.id);
      // The proof fails for the same reason, and names the file and line.
      await proveLesson(lesson, this.#folderOf(lesson));
      throw error;
    });
    this.#cache?.write(lesson.id, revision, recordings);
    return recordings;
  }
}
