/* The thread of recording-thread.ts. It does its jobs in order. */
import { on } from 'node:events';
import { parentPort, type MessagePort } from 'node:worker_threads';
import { importLogic } from '../../src/course/files/import-logic.ts';
import { fromPublished } from '../../src/course/published.ts';
import type { PublishedLesson } from '../../src/lessons/formats/data.ts';
import { record, type SiteRecordings } from '../../src/publish/recordings/record.ts';

export interface Job {
  readonly folder: string;
  readonly published: PublishedLesson;
  /** Where the result goes. */
  readonly port: MessagePort;
}

export type Result = SiteRecordings | { readonly error: unknown };

for await (const [{ folder, published, port }] of on(parentPort!, 'message') as AsyncIterable<[Job]>) {
  const { content } = fromPublished(published, await importLogic(folder));
  port.postMessage(await record(content).catch((error: unknown): Result => ({ error })));
}
