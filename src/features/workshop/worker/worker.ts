import type { Job } from '../ui/editor/protocol.ts';
import { runJob } from './lesson.ts';

/* The workshop's worker, which does what `swarmbox prove` does. */

addEventListener('message', ({ data }: MessageEvent<Job>) => void runJob(data).then((result) => postMessage(result)));
