import type * as en from '../en/answers.ts';

export const answers: typeof en.answers = {
  errors: {
    name: '자주 만나는 오류',
    about: '“no suitable node”, “No such image” 같은 오류를 직접 재현하고 고쳐 봐요.',
  },
  diagnosis: { name: '장애 진단 가이드', about: '원인을 모를 때 무엇부터 어떤 순서로 확인할지 알려 줘요.' },
  comparison: {
    name: '스웜, Compose, 쿠버네티스 비교',
    about: '언제 무엇을 고를지, 같은 개념을 각각 뭐라고 부르는지 정리했어요.',
  },
  compose: { name: 'Compose에서 스택으로', about: '쓰던 파일을 스웜에 배포하려면 무엇을 고쳐야 하는지 알려 줘요.' },
};
