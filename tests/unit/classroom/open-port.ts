import { catalogue, hub } from '../../../src/emulator/images/index.ts';
import type { FromLab, LabPort } from '../../../src/lab/index.ts';
import { LabSession } from '../../../src/lab/session.ts';

/** A port to a lab in this thread. */
export function openPort(): LabPort {
  const listeners = new Set<(message: FromLab) => void>();
  const session = new LabSession({ images: catalogue(), hub }, (message) => {
    for (const listener of [...listeners]) listener(message);
  });
  return {
    post: (message) => session.receive(message),
    listen: (listener) => {
      listeners.add(listener);
      return () => listeners.delete(listener);
    },
    close: () => session.receive({ type: 'rate', rate: 0 }),
  };
}
