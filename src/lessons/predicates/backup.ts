import { filesInArchive } from '../../lab/archive.ts';
import type { Text } from '../model/text.ts';
import { met, unmet, type Predicate } from './predicate.ts';

/* Only lessons on backups import this file: it contains a reader of archives. */

const messages = {
  missing: { ko: '{V}에 아직 백업이 없어요.', en: "There's no backup at {V} yet." },
  other: {
    ko: '{V}에 매니저의 `swarm` 디렉터리가 통째로 들어 있지 않아요.',
    en: "{V} doesn't contain a manager's complete `swarm` directory.",
  },
  open: {
    ko: '엔진이 실행 중일 때 백업해서 파일이 손상됐을 수 있어요. 엔진을 멈추고 다시 백업하세요.',
    en: 'The engine was running during the backup, so the files may be inconsistent. Stop it and take the backup again.',
  },
} as const satisfies Readonly<Record<string, Text>>;

/**
 * An archive in a volume holds the state of a swarm's manager, packed while its engine was stopped. The volume needs the
 * label `shown=20000`, since the view only has small files.
 * @param place the path that learners know
 */
export function backedUp(V: string, path: string, place: string): Predicate {
  return {
    name: `backup(${V}${path})`,
    words: { ko: `\`${place}\`에 매니저의 상태를 백업함`, en: `\`${place}\` holds a backup of a manager's state` },
    begin:
      () =>
      ({ now }) => {
        const text = Object.values(now.hosts).flatMap(({ volumeFiles }) => volumeFiles[V + path] ?? [])[0];
        if (text === undefined) return unmet(messages.missing, { V: place });
        const files = Object.entries(filesInArchive(text));
        const state = files.find(([name]) => name.endsWith('swarm/worker/tasks.db'))?.[1];
        const isWhole = state && files.some(([name]) => name.includes('swarm/raft/wal'));
        if (!isWhole) return unmet(messages.other, { V: place });
        return state.endsWith(' open') ? unmet(messages.open) : met;
      },
  };
}
