import { catalogue, hub } from '../../emulator/images/index.ts';
import type { FromLab, LabPort } from '../port.ts';
import { LabSession } from './session.ts';

/** Returns the port to a lab in this thread, for tools that share code with pages. A page uses `openLab` instead. */
export function openLocalLab(): LabPort {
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
    close: () => session.close(),
  };
}
