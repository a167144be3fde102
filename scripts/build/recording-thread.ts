/* Plays our lessons in a thread of their own, so that pages can be rendered meanwhile. */
import { once } from 'node:events';
import { join } from 'node:path';
import { MessageChannel, Worker } from 'node:worker_threads';
import { contentFolder, type Course } from '../../src/course/index.ts';
import { folderOf } from '../../src/lessons/model/folder.ts';
import type { Lesson } from '../../src/lessons/model/schema.ts';
import type { SiteRecordings } from '../../src/publish/recordings/record.ts';
import type { Job, Result } from './recording-worker.ts';

/** Labs allocate many short-lived objects: with more room for them, garbage is collected less often. */
const resourceLimits = { maxYoungGenerationSizeMb: 384 };

/** Returns a function that records a lesson. The thread starts with the first one. */
export function recordingThread(course: Course): (lesson: Lesson) => Promise<SiteRecordings> {
  let worker: Worker | undefined;
  return async (lesson) => {
    worker ??= new Worker(new URL('recording-worker.ts', import.meta.url), { resourceLimits });
    // Only a job's open port keeps the build running.
    worker.unref();
    const { port1, port2: port } = new MessageChannel();
    const folder = join(contentFolder.root, folderOf(lesson));
    worker.postMessage({ folder, published: course.published.get(lesson.id)!, port } satisfies Job, [port]);
    const [result] = (await once(port1, 'message')) as [Result];
    port1.close();
    if ('error' in result) throw result.error;
    return result;
  };
}
