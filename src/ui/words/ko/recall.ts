import type * as en from '../en/recall.ts';

export const recall: typeof en.recall = {
  fromMemory: '배운 명령을 떠올려서 입력해 보세요',
  done: '맞아요',
  show: '명령 보기',
  own: '이번에는 배운 명령으로 직접 해 보세요. 막히면 힌트를 열어 보세요.',
  ownWithoutCommands: '이번에는 직접 해 보세요. 막히면 힌트를 열어 보세요.',
  recap: '정리',
  showAnswer: '답 보기',
  lookBack: '지난 수업, 기억나세요?',
  withValues: '{does}({values})',
  valueAs: '{noun|은/는} {value}',
  beforeLast: ', ',
  placeholders: {
    SERVICE: '서비스',
    IMAGE: '이미지',
    NAME: '이름',
    N: '개수',
    NODE: '노드',
    STACK: '스택',
    FILE: '파일',
    NETWORK: '네트워크',
    CONTAINER: '컨테이너',
    ADDRESS: '주소',
    FORMAT: '형식',
    'KEY=VALUE': '키와 값',
  },
};
