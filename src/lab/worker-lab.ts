import { catalogue, hub } from '../emulator/images/index.ts';
import { LabSession } from './session.ts';
import type { FromLab, LabHeader, ToLab } from './port.ts';
import { prefetch } from './prefetch.ts';

/* The lab of a page, in the Web Worker whose entry is worker.ts. */

const scope = self as unknown as { postMessage: (messages: readonly FromLab[]) => void };

let outbox: FromLab[] = [];

/** Posts all messages of a task together. A replay has thousands, and each post is a task for the page. */
function post(message: FromLab): void {
  if (outbox.push(message) > 1) return;
  queueMicrotask(() => {
    const messages = outbox;
    outbox = [];
    scope.postMessage(messages);
  });
}

let [prompted, used] = [false, false];
/** Milliseconds that the page needs to draw the prompt. Compiling code in the meantime would slow that down. */
const drawing = 250;

const session = new LabSession({ images: catalogue(), hub }, (message) => {
  post(message);
  if (message.type === 'script.line' && message.line.input.type === 'terminal.input' && !used) {
    used = true;
    import('./checkpoint-pool.ts').then(
      ({ CheckpointPool }) => (session.checkpoints = new CheckpointPool((header) => session.create(header))),
      () => undefined,
    );
  }
  if (prompted || message.type !== 'terminal.output') return;
  prompted = true;
  setTimeout(prefetch, drawing);
});

/** Creates a lab ahead of the page's request for it. */
export const anticipate = (header: LabHeader): void => session.anticipate(header);

/** Takes a message from the page. */
export const receive = (message: ToLab): void => session.receive(message);
