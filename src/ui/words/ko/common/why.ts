import type * as en from '../../en/common/why.ts';

export const why: typeof en.why = {
  why: {
    label: '왜?',
    task: '{name} 태스크 설명 보기',
    service: '{name} 서비스 설명 보기',
    update: '{name} 업데이트 설명 보기',
    node: '{name} 노드 설명 보기',
    request: '이 요청의 설명 보기',
    visit: '최근 실패한 요청의 설명 보기',
    command: '{name} 명령 설명 보기',
    failed: '명령 실패',
    waiting: '아직 대기 중',
    interrupted: '끝나지 않은 명령',
    unlocked: '이제 클러스터에 이유를 물어볼 수 있어요. 다이어그램 아래의 ‘왜?’를 눌러 보세요.',
  },
};
