import type * as en from '../en/task-states.ts';

export const taskStates: typeof en.taskStates = {
  title: '태스크의 상태',
  state: '상태',
  means: '뜻',
  causes: '흔한 원인',
  states: {
    New: { means: '만들어졌지만 아직 네트워크 주소가 없어요.', causes: '오버레이 네트워크에 남은 주소가 없어요.' },
    Pending: {
      means: '실행할 노드를 기다려요.',
      causes: '맞는 노드가 없어요. ERROR 열의 `no suitable node` 뒤에 제약 조건, 예약한 자원 같은 이유가 나와요.',
    },
    Assigned: {
      means: '노드가 정해졌고, 그 노드가 받아 가기를 기다려요.',
      causes: '노드가 방금 꺼졌거나 연결이 끊겼어요.',
    },
    Accepted: { means: '노드가 태스크를 받았어요.', causes: '보통 바로 다음 상태로 넘어가요.' },
    Preparing: {
      means: '노드가 이미지를 받고 네트워크를 준비하는 중이에요.',
      causes: '이미지가 크거나 레지스트리가 느려요.',
    },
    Ready: { means: '준비를 마치고 시작을 기다려요.', causes: '이전 태스크가 죽은 뒤 재시작 간격이 아직 안 지났어요.' },
    Starting: { means: '컨테이너가 시작됐지만 아직 준비되지 않았어요.', causes: '헬스 체크를 아직 통과하지 못했어요.' },
    Running: {
      means: '컨테이너가 실행 중이에요.',
      causes: '정상이에요. DESIRED STATE가 Shutdown이면 노드가 꺼져서 마지막으로 알린 상태가 남은 거예요.',
    },
    Complete: {
      means: '종료 코드 0으로 끝났어요.',
      causes: '할 일을 마쳤거나, `docker stop`으로 멈췄거나, 입력이 없는 셸이에요.',
    },
    Shutdown: { means: '매니저가 태스크를 중지했어요.', causes: '업데이트나 롤백으로 교체됐거나 노드를 드레인했어요.' },
    Failed: {
      means: '오류로 끝났어요.',
      causes: '앱이 죽었거나, 메모리가 모자라서 강제 종료됐거나(종료 코드 137), 헬스 체크에 실패했어요.',
    },
    Rejected: {
      means: '노드가 태스크를 시작하지 못했어요.',
      causes: '이미지 태그가 없거나, 레지스트리에 로그인하지 않았거나, 바인드 마운트할 디렉터리가 없어요.',
    },
    Orphaned: {
      means: '노드가 하루 넘게 Down이라서 매니저가 더 기다리지 않아요.',
      causes: '고장 난 노드를 `docker node rm`으로 지우지 않았어요.',
    },
    Remove: {
      means: 'DESIRED STATE에만 나와요. 멈추면 목록에서 사라져요.',
      causes: '레플리카를 줄였거나 서비스를 지웠어요.',
    },
  },
};
