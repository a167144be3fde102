import type { FromLab, LabHeader, ToLab } from './port.ts';

/*
 * The entry of a page's Web Worker. Parts that are loaded later import the emulator's modules again, and WebKit
 * evaluates a worker's entry file a second time when a module imports it. So this file only keeps the messages that
 * arrive before the lab's code is loaded.
 */

const scope = self as unknown as {
  readonly name: string;
  postMessage: (messages: readonly FromLab[]) => void;
  onmessage: (event: { data: ToLab }) => void;
};

const early: ToLab[] = [];
scope.onmessage = ({ data }) => early.push(data);

import('./worker-lab.ts').then(
  ({ startSession }) => {
    const session = startSession((messages) => scope.postMessage(messages));
    // A page can pass the header of its lab as the worker's name, long before its scripts are ready to ask for the lab.
    if (scope.name.startsWith('{')) session.anticipate(JSON.parse(scope.name) as LabHeader);
    for (const message of early) session.receive(message);
    scope.onmessage = ({ data }) => session.receive(data);
  },
  (error: unknown) => scope.postMessage([{ type: 'failed', message: String(error), missing: true }]),
);
