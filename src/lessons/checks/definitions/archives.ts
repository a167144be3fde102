import { text } from '../../../i18n/text.ts';
import { filesInArchive } from '../../../lab/rules/archive.ts';
import { defineCheck } from '../define.ts';
import { met, sentence, unmet } from '../predicate.ts';
import { volumeFiles } from '../shared/lookup.ts';

/* Checks that unpack archives. */

export const swarmBackup = defineCheck('volume.swarm-backup', {
  description:
    "This archive in the volume holds a manager's `swarm` directory, packed while Docker was stopped. The volume needs the label `shown=20000`, because checks only see small files otherwise.",
  value: (is) => is.path,
  options: (is) => ({ 'shown-as': is.optional(is.path, 'The path under which learners know the archive.') }),
  defaults: (_, path) => ({ 'shown-as': path }),
  goals: { backedUp: text('{archive}에 매니저의 상태를 백업함', "{archive} holds a backup of a manager's state") },
  messages: {
    noBackup: text('{archive}에 아직 백업이 없어요.', "There's no backup at {archive} yet."),
    incompleteBackup: text(
      '{archive}에 매니저의 `swarm` 디렉터리가 통째로 들어 있지 않아요.',
      "{archive} doesn't contain a manager's complete `swarm` directory.",
    ),
    inconsistentBackup: text(
      '엔진이 실행 중일 때 백업해서 파일이 손상됐을 수 있어요. 엔진을 멈추고 다시 백업하세요.',
      'The engine was running during the backup, so the files may be inconsistent. Stop it and take the backup again.',
    ),
  },
  create: ({ goals, messages }, volume, path, { 'shown-as': archive }) => ({
    goal: sentence(goals.backedUp, { archive }),
    judge: (now) => {
      const [content] = volumeFiles(now, volume, path);
      if (content === undefined) return unmet(messages.noBackup, { archive });
      const files = Object.entries(filesInArchive(content));
      const state = files.find(([name]) => name.endsWith('swarm/worker/tasks.db'))?.[1];
      const isWhole = state && files.some(([name]) => name.includes('swarm/raft/wal'));
      if (!isWhole) return unmet(messages.incompleteBackup, { archive });
      return state.endsWith(' open') ? unmet(messages.inconsistentBackup) : met;
    },
  }),
});
