import type * as en from '../en/secrets.ts';

export const secrets: typeof en.secrets = {
  title: '직접 입력한 값이 들어 있어요.',
  values: '입력한 값',
  inText: '본문',
  inFile: '{path} 파일',
  removeFirst: '받는 사람이 이 값을 읽을 수 있어요. 실제로 쓰는 비밀번호나 키, 토큰이 있으면 먼저 지우세요.',
  doNotShare: '실제로 쓰는 비밀번호나 키, 토큰이 있으면 다른 사람에게 보내지 마세요.',
  confirm: '비밀 정보가 없으니 그대로 넣기',
  cut: '첫 번째 값을 입력하기 전까지만 공유하기',
  readable: '나중에 지운 값도 기록에 남아 있어서 파일을 받는 사람이 읽을 수 있어요.',
  withoutSteps: '이 값이 든 단계는 빼기: {steps}',
  solveAgain: '뺀 단계도 제출하려면 그 단계를 다시 시작해서 이 값 없이 풀어 보세요.',
  withoutIncidents: '이 값이 든 장애는 빼기(미완료로 처리돼요): {numbers}',
};
