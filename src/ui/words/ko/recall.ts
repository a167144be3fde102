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
  fillIn: '빈칸을 채워 보세요',
  chooseHost: '실행할 호스트를 골라 보세요',
  whichHost: '어느 호스트에서?',
  host: '실행할 호스트',
  fillFirst: '빈칸을 모두 채운 뒤에 눌러 주세요.',
  editYourself: '빈칸을 채워도 파일은 바뀌지 않아요. {edit} 버튼을 눌러 파일을 똑같이 고치고 저장하세요.',
  wrongCommand:
    '이 단계에 맞는 값은 아니에요. 어떻게 되는지 살펴보고, 스웜이 바뀌었다면 실행 취소를 누른 뒤 다시 해 보세요.',
  wrongText: '이 단계에 맞는 값은 아니에요. 그대로 써 보면서 결과를 확인하거나, 값을 바꿔 보세요.',
  blank: '빈칸 {count}개 중 {n}번째',
  blankAfter: '빈칸 {count}개 중 {n}번째, {before} 다음',
  cause: '원인',
};
