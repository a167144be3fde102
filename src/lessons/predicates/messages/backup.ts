import type { Text } from '../../../i18n/text.ts';

/** The condition and messages about a swarm's backup. */
export const backupMessages = {
  condition: { ko: '`{V}`에 매니저의 상태를 백업함', en: "`{V}` holds a backup of a manager's state" },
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
