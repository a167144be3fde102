import { effect } from '@preact/signals';
import { LabController } from '../../../../client/controller.ts';
import { LabStore } from '../../../../client/storage/lab-store.ts';
import { MemoryBackend } from '../../../../client/storage/memory.ts';
import type { Incident } from '../../model/incident.ts';
import type { LabPort } from '../../../../lab/index.ts';
import { fromText } from '../../../../sharing/index.ts';
import { IncidentAttempt, type EndedIncident } from './incident.ts';

/**
 * Replays an attempt that has ended, to get what its debrief needs.
 * @param text the attempt, as written by `toText`
 * @throws Error if it can't be read or replayed
 */
export async function restoreIncident(
  incident: Incident,
  text: string,
  connect: () => LabPort,
): Promise<EndedIncident> {
  const { script, until } = await fromText(text);
  const store = new LabStore(new MemoryBackend());
  const start = { ...script, now: until };
  const lab = new LabController({ header: script.header, name: '', store, connect, start, isReadOnly: true });
  const attempt = new IncidentAttempt(incident, lab);
  let stop: (() => void) | undefined;
  try {
    return await new Promise((resolve, reject) => {
      stop = effect(() => {
        if (attempt.ended) resolve(attempt.ended);
        else if (lab.phase.is === 'failed' || lab.watchdog.isSilent.value) reject(new Error('The replay failed.'));
      });
      void lab.open();
    });
  } finally {
    stop?.();
    lab.close();
  }
}
