import type * as en from '../en/revisions.ts';

export const revisions: typeof en.revisions = {
  changed:
    '이 수업을 시작한 뒤로 단계 구성이 바뀌었어요. 이미 푼 단계는 그대로 인정되고, 수업을 마쳤다면 완료 표시도 유지돼요.',
  moved: '다른 수업으로 옮긴 내용:',
  earlier: '{title} (이전 버전 {n})',
};
