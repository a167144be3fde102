import { effect } from '@preact/signals';
import { LabController } from '../../../../client/controller.ts';
import { LabStore } from '../../../../client/storage/lab-store.ts';
import { MemoryBackend } from '../../../../client/storage/memory.ts';
import { looseEndsIn, withNextDeployment, type LooseEnd } from '../../model/debrief/loose-ends.ts';
import type { LabPort } from '../../../../lab/index.ts';
import type { EndedIncident } from '../state/incident.ts';

/**
 * Looks for the loose ends of a resolved incident in a copy of its lab. If the copy fails, `onFound` isn't called.
 * @returns a function that stops the search
 */
export function findLooseEnds(
  { incident, lab: attempt }: Pick<EndedIncident, 'incident' | 'lab'>,
  connect: () => LabPort,
  onFound: (looseEnds: readonly LooseEnd[]) => void,
): () => void {
  const { header } = attempt;
  const start = { header, ...withNextDeployment(incident, attempt) };
  const store = new LabStore(new MemoryBackend());
  const lab = new LabController({ header, name: '', store, connect, start, isReadOnly: true });
  let isOver = false;
  const stop = (): void => {
    if (isOver) return;
    isOver = true;
    unwatch();
    lab.close();
  };
  const unwatch = effect(() => {
    if (!lab.isReady && lab.phase.is !== 'failed') return;
    // The controller is still changing its phase, so it mustn't be closed yet.
    queueMicrotask(() => {
      const view = lab.isReady && !isOver ? lab.run?.view : undefined;
      if (view) onFound(looseEndsIn(incident, view));
      stop();
    });
  });
  void lab.open();
  return stop;
}
