import { frameScripts } from '../../../../ui/embedded/frame-scripts.ts';
import { version } from '../../../../ui/embedded/messages.ts';
import type { FromDock } from '../messages.ts';
import type openDock from './index.tsx';

/* The entry of dock.js, the script of a frame whose address has `?dock`. It loads the lab, and connects it to the page. */

const scripts = frameScripts();
const worker = scripts.newWorker();
worker.catch(() => undefined);

// The page's messages wait in the port until the dock listens.
const { port1, port2 } = new MessageChannel();
parent.postMessage({ swarmbox: version, type: 'dock' }, '*', [port2]);

scripts.loadLab('dock-lab.css', 'dock-lab.js').then(
  () => (self as unknown as { swarmboxDock: typeof openDock }).swarmboxDock(port1, worker, scripts.newWorker),
  (error: unknown) => port1.postMessage({ type: 'not loaded', address: (error as Error).message } satisfies FromDock),
);
