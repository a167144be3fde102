import type { FromLab, LabPort } from '../../lab/index.ts';

/** The port to a worker that may still be starting. The frame chooses the kind of worker: see start-worker.ts. */
export function portTo(worker: Promise<Worker>): LabPort {
  const listeners = new Set<(message: FromLab) => void>();
  const emit = (message: FromLab): void => {
    for (const listener of [...listeners]) listener(message);
  };
  const running = worker.then(
    (started) => {
      started.onmessage = ({ data }: { data: FromLab[] }) => data.forEach(emit);
      started.onerror = (event) => emit({ type: 'failed', message: event.message });
      return started;
    },
    () => void emit({ type: 'failed', message: 'no worker', missing: true }),
  );
  return {
    post: (message) => void running.then((started) => started?.postMessage(message)),
    listen: (listener) => {
      listeners.add(listener);
      return () => listeners.delete(listener);
    },
    close: () => void running.then((started) => started?.terminate()),
  };
}
