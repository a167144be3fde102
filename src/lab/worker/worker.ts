import type { FromLab, LabHeader, ToLab } from '../port.ts';
import { fetchAllAtOnce, fetchInTurn } from './prefetch.ts';

/*
 * The entry of a page's Web Worker. Parts that are loaded later import the emulator's modules again, and WebKit
 * evaluates a worker's entry file a second time when a module imports it. So nothing imports this file or prefetch.ts.
 * It only requests the lab's code, and keeps the messages that arrive before that.
 */

/** What a page can tell the worker through its name, as JSON, long before its scripts are ready to send messages. */
interface WorkerName {
  /** The header of the lab that the page will probably ask for. */
  readonly header?: LabHeader;
  /** Whether that lab runs commands before its first prompt. */
  readonly needsAllCode?: boolean;
}

const scope = self as unknown as {
  readonly name: string;
  postMessage: (messages: readonly FromLab[]) => void;
  onmessage: (event: { data: ToLab }) => void;
};

const { header, needsAllCode } = (scope.name.startsWith('{') ? JSON.parse(scope.name) : {}) as WorkerName;

const early: ToLab[] = [];
let receive = (message: ToLab): void => void early.push(message);
scope.onmessage = ({ data }) => {
  const replays = data.type === 'replay' || data.type === 'recording.get' || data.type === 'drill.run';
  if (replays || (data.type === 'input' && data.input.type === 'exec')) fetchAllAtOnce();
  receive(data);
};

import('./worker-lab.ts').then(
  ({ startSession }) => {
    const session = startSession((messages) => scope.postMessage(messages), fetchInTurn);
    if (header) session.anticipate(header);
    receive = (message) => session.receive(message);
    early.forEach(receive);
  },
  (error: unknown) => scope.postMessage([{ type: 'failed', message: String(error), missing: true }]),
);
if (needsAllCode) fetchAllAtOnce();
