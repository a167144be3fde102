import type { LabStore } from '../../../../client/storage/lab-store.ts';
import { parseEarlierKey } from '../../../../client/storage/saved-lab.ts';

/* The stored labs of incidents. Each has the ID of the incident's lesson as its name, such as `incident-1-easy-7`. */

/** Labs are kept for this many incidents. Results are stored apart from them, and stay. */
export const maxIncidentLabs = 20;

const nameOf = (key: string): string => parseEarlierKey(key)?.name ?? key;

/** Deletes the labs of the incidents that were saved longest ago, and leaves room for the one that is open. */
export async function pruneIncidentLabs(store: LabStore, open: string): Promise<void> {
  await store.update(async (labs) => {
    const keys = (await labs.keys()).filter((key) => nameOf(key).startsWith('incident-') && nameOf(key) !== open);
    if (new Set(keys.map(nameOf)).size < maxIncidentLabs) return;
    const times = new Map<string, number>();
    for (const key of keys) {
      const saved = parseEarlierKey(key)?.saved ?? (await labs.get(key))?.saved ?? 0;
      times.set(nameOf(key), Math.max(saved, times.get(nameOf(key)) ?? 0));
    }
    const kept = [...times.keys()].sort((a, b) => times.get(b)! - times.get(a)!).slice(0, maxIncidentLabs - 1);
    for (const key of keys) if (!kept.includes(nameOf(key))) await labs.delete(key);
  });
}

/** Deletes an incident's lab, so that it opens at its beginning again. */
export async function forgetIncidentLab(store: LabStore, name: string): Promise<void> {
  await store.update((labs) => labs.delete(name));
}
