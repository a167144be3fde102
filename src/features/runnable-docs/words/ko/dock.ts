import type * as en from '../en/dock.ts';

export const dock: typeof en.dock = {
  credit: 'Swarmbox가 브라우저에서 에뮬레이션해요',
  startOver: '처음부터',
  hide: '숨기기',
  toPage: '본문으로 돌아가기',
  offer: '이 블록은 위의 블록을 먼저 실행해야 동작할 수도 있어요.',
  runAbove: '위의 블록 {n}개부터 실행',
  runOnly: '이 블록만 실행',
  catchingUp: '위의 블록을 실행하고 있어요. {n}개 남았어요.',
  placeholders: '여기나 터미널에서 빈 값을 채우세요.',
  run: '실행',
  cancel: '취소',
  busy: '`{host}` 터미널이 사용 중이라 다음 명령이 기다리고 있어요.',
  rebooting: '호스트와 Docker가 다시 시작되기를 기다리고 있어요.',
  question: '명령이 입력을 기다리고 있어요. 터미널에서 답해 주세요.',
  earlierPage:
    '앞 페이지에서 이어지는 내용이라면 그 페이지의 블록부터 실행하세요. 페이지를 옮겨도 클러스터는 그대로예요.',
  interrupt: 'Ctrl+C 누르기',
  filled: '이 클러스터의 값으로 바꿨어요:',
  formed: '이 페이지에는 스웜이 필요해서 호스트를 미리 스웜에 넣어 뒀어요.',
  replacedContainer: '본문에서는 컨테이너를 노드로 쓰지만, 여기서는 같은 이름의 호스트에서 바로 실행했어요.',
  hostOff: '이 블록을 실행할 호스트가 꺼져 있어요. 클러스터 화면에서 전원을 켜고 다시 실행하세요.',
  saved: '`{host}`의 `{path}`에 저장했어요.',
  elsewhere:
    '이 클러스터에서는 `{service}`의 태스크가 {hosts}에 배치됐어요. 컨테이너를 보려면 그 호스트에서 실행하세요.',
  notNeeded: '이미 되어 있으니 다음으로 넘어가세요.',
  expected: '여기서는 실패하는 게 맞는 명령이에요.',
  notInContainer: '컨테이너 안의 셸에서 실행하는 명령이에요. 먼저 `docker exec -it`로 컨테이너에 들어가세요.',
  incomplete: '블록의 명령이 중간에 끊겨 있어서 취소했어요.',
  notKept: '브라우저가 이 사이트의 저장을 막고 있어서, 다음 페이지에서는 클러스터가 처음부터 시작돼요.',
  badAttribute: '이 페이지의 클러스터 설정이 잘못돼서 블록을 실행할 수 없어요.',
};
