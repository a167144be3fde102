import { gunzip, isGzip } from '../../emulator/host/archives/gzip.ts';
import type { Host } from '../../emulator/host/index.ts';
import { second, type Co, type Micros } from '../../emulator/sim/index.ts';
import { recordsIn } from '../traffic/stored-records.ts';
import { dataFoldersOf } from './disks.ts';

/* A backup is recognized by what it does, whatever makes it: new orders turn up in a file on another host. */

/** Backups are watched for this long. A longer gap than that is bad enough to end the wait. */
const watchFor: Micros = 120 * second;
const lookEvery: Micros = second;
/** A backup takes a moment, and the next look comes later still. */
const margin: Micros = 3 * second;
const most = { files: 2_000, bytes: 1_000_000 };

/** Returns a function that says whether the hosts have got a copy of another order since its last call. */
function copiesOn(hosts: readonly Host[]): () => boolean {
  const [contents, orders] = [new Set<string>(), new Set<string>()];
  return () => {
    const known = orders.size;
    for (const host of hosts)
      for (const folder of dataFoldersOf(host))
        for (const [, content] of host.root.files.smallFiles(folder, most.files, most.bytes)) {
          if (contents.has(content)) continue;
          contents.add(content);
          for (const order of recordsIn(isGzip(content) ? (gunzip(content) ?? '') : content)) orders.add(order);
        }
    return orders.size > known;
  };
}

/**
 * Waits until the latest backup is about as old as it ever gets.
 *
 * @param hosts those that don't have the original
 */
export function* untilBeforeBackup(hosts: readonly Host[], wait: (span: Micros) => Co<void>): Co<void> {
  const hasNewCopy = copiesOn(hosts);
  hasNewCopy();
  // Only the time between two backups is a whole gap.
  let [age, longest, backups] = [0, 0, 0];
  // If the schedule changes, the longest gap may never come again.
  for (let watched = 0; watched < 3 * watchFor && age < watchFor; watched += lookEvery) {
    if (watched >= watchFor && backups > 1 && age >= longest - margin) return;
    yield* wait(lookEvery);
    age += lookEvery;
    if (hasNewCopy()) [age, longest, backups] = [0, Math.max(longest, age), backups + 1];
  }
}
