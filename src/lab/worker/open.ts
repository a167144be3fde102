import type { FromLab, LabPort, ToLab } from '../port.ts';

/** Characters of output between two `output.shown`. It must be less than the backlog at which a lab waits. */
const reportInterval = 16_000;

/**
 * Starts the emulator in a Web Worker and returns the port to it. If the worker fails or cannot be fetched, the port
 * sends `failed`.
 *
 * @param started the worker, if the page has already started it
 */
export function openLab(started?: Worker): LabPort {
  const worker = started ?? new Worker(new URL('./worker.ts', import.meta.url), { type: 'module', name: 'swarmbox' });
  const listeners = new Set<(message: FromLab) => void>();
  const tell = (message: FromLab): void => {
    for (const listener of [...listeners]) listener(message);
  };
  let [characters, reported] = [0, 0];
  worker.onmessage = ({ data }: { data: FromLab[] }) => {
    for (const message of data) if (message.type === 'terminal.output') characters += message.data.length;
    if (characters - reported > reportInterval) {
      reported = characters;
      worker.postMessage({ type: 'output.shown', characters } satisfies ToLab);
    }
    data.forEach(tell);
  };
  worker.onerror = (event: Event) =>
    // The event has no message if the worker's file cannot be fetched.
    tell(
      event instanceof ErrorEvent
        ? { type: 'failed', message: event.message }
        : { type: 'failed', message: 'no worker', missing: true },
    );
  return {
    post: (message) => worker.postMessage(message),
    listen: (listener) => {
      listeners.add(listener);
      return () => listeners.delete(listener);
    },
    close: () => worker.terminate(),
  };
}
