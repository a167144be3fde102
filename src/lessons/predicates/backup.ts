import { filesInArchive } from '../../lab/rules/archive.ts';
import { say } from '../../i18n/text.ts';
import { backupMessages } from './messages/backup.ts';
import { met, unmet, type Predicate } from './predicate.ts';

/* Only lessons on backups import this file: it contains a reader of archives. */

/**
 * An archive in a volume holds the state of a swarm's manager, packed while its engine was stopped. The volume needs the
 * label `shown=20000`, since the view only has small files.
 * @param place the path that learners know
 */
export function backedUp(V: string, path: string, place: string): Predicate {
  return {
    name: `backup(${V}${path})`,
    words: say(backupMessages.condition, { V: place }),
    begin:
      () =>
      ({ now }) => {
        const text = Object.values(now.hosts).flatMap(({ volumeFiles }) => volumeFiles[V + path] ?? [])[0];
        if (text === undefined) return unmet(backupMessages.missing, { V: place });
        const files = Object.entries(filesInArchive(text));
        const state = files.find(([name]) => name.endsWith('swarm/worker/tasks.db'))?.[1];
        const isWhole = state && files.some(([name]) => name.includes('swarm/raft/wal'));
        if (!isWhole) return unmet(backupMessages.other, { V: place });
        return state.endsWith(' open') ? unmet(backupMessages.open) : met;
      },
  };
}
