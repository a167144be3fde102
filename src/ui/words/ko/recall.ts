import type * as en from '../en/recall.ts';

export const recall: typeof en.recall = {
  show: '명령 보기',
  own: '이번에는 배운 명령으로 직접 해 보세요. 막히면 힌트를 열어 보세요.',
  recap: '정리',
  showAnswer: '답 보기',
  lookBack: '지난 수업에서 배운 것, 기억나세요?',
};
