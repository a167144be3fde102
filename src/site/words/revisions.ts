import type { Text } from '../../lessons/text.ts';

/** The words for lessons whose steps have changed. */
export const revisionWords = {
  changed: {
    en: 'This lesson has new steps since you started it. What you solved still counts, and if you had finished the lesson, it stays finished.',
    ko: '이 수업을 시작한 뒤로 단계 구성이 바뀌었어요. 이미 푼 단계는 그대로 인정되고, 수업을 마쳤다면 완료 표시도 유지돼요.',
  },
  moved: { en: 'Now taught in another lesson:', ko: '다른 수업으로 옮긴 내용:' },
  earlier: { en: '{title} (earlier version {n})', ko: '{title} (이전 버전 {n})' },
} satisfies Record<string, Text>;
