import { parentPort, type MessagePort } from 'node:worker_threads';
import { catalogue, hub } from '../../../src/emulator/images/index.ts';
import type { ToLab } from '../../../src/lab/index.ts';
import { CheckpointPool } from '../../../src/lab/run/checkpoint-pool.ts';
import { LabSession } from '../../../src/lab/run/session.ts';

/*
 * The emulator for the pages that page.ts opens, in a separate thread as in a browser: it starts a session for each
 * port that it receives.
 */

parentPort!.on('message', (port: MessagePort) => {
  const session = new LabSession({ images: catalogue(), hub }, (message) => port.postMessage(message));
  session.checkpoints = new CheckpointPool((header) => session.create(header));
  port.on('message', (message: ToLab) => session.receive(message));
  port.on('close', () => session.receive({ type: 'rate', rate: 0 }));
});
