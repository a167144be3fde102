import { catalogue, hub } from '../../emulator/images/index.ts';
import { awaitDownload } from '../run/download.ts';
import { LabSession } from '../run/session.ts';
import type { FromLab } from '../port.ts';

/* The lab of a page, in the Web Worker whose entry is worker.ts. */

/** Milliseconds that the page needs to draw the prompt. Compiling code in the meantime would slow that down. */
const drawing = 250;

type Post = (messages: readonly FromLab[]) => void;

/**
 * Creates the worker's session.
 * @param prefetch fetches the rest of the code. It's called once the first prompt has been drawn, and again until it
 * succeeds, so that a later outage can't stop the lab.
 */
export function startSession(post: Post, prefetch: () => Promise<void>): LabSession {
  const send = inBatches(post);
  const fetchRest = (): Promise<void> =>
    prefetch().catch((error: unknown) => {
      send({ type: 'download.failed' });
      throw error;
    });
  let [hasPrompted, isUsed] = [false, false];
  const session = new LabSession({ images: catalogue(), hub }, (message) => {
    send(message);
    if (message.type === 'script.line' && message.line.input.type === 'terminal.input' && !isUsed) {
      isUsed = true;
      import('../run/checkpoint-pool.ts').then(
        ({ CheckpointPool }) => (session.checkpoints = new CheckpointPool((header) => session.create(header))),
        () => undefined,
      );
    }
    if (hasPrompted || message.type !== 'terminal.output') return;
    hasPrompted = true;
    setTimeout(() => void awaitDownload(fetchRest), drawing);
  });
  return session;
}

/** Posts all messages of a task together. A replay has thousands, and each post is a task for the page. */
function inBatches(post: Post): (message: FromLab) => void {
  const outbox: FromLab[] = [];
  const flush = (): void => {
    if (outbox.length > 0) post(outbox.splice(0));
  };
  return (message) => {
    if (outbox.push(message) === 1) queueMicrotask(flush);
    if (message.type === 'suspect') flush();
  };
}
