import type * as en from '../en/delete-labs.ts';

export const deleteLabs: typeof en.deleteLabs = {
  title: '저장된 실습 삭제',
  about: '더 필요 없는 실습을 고르세요. 삭제하면 되돌릴 수 없지만 푼 단계와 결과는 그대로 남아요.',
  none: '삭제할 수 있는 다른 실습이 없어요.',
  earlier: '{name}(이전 실습)',
  details: '{time} · 명령 {n}개 · {size}KB',
  delete: '실습 {n}개 삭제',
};
