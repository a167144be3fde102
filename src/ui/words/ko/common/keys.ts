import type * as en from '../../en/common/keys.ts';

export const keys: typeof en.keys = {
  shortcuts: '단축키',
  keyTable: {
    panes: '글, 터미널, 클러스터 화면으로 이동',
    hosts: '실습에서: 이전/다음 호스트의 터미널',
    forward: '목표를 달성한 뒤: 다음 단계로 이동',
    search: '검색',
    pause: '시간 조절 버튼에서: 일시 정지, 계속',
    step: '시간 조절 버튼에서: 이벤트 하나 진행',
    timeline: '타임라인에서: 표시 하나씩 이동, 1초씩 이동',
    mapMove: '클러스터 화면에서: 호스트와 태스크 사이 이동',
    mapTask: '클러스터 화면에서: 태스크 열기, 닫기',
    point: '터미널이나 글에서: 이전/다음 이름을 클러스터 화면에 표시',
    enterTerminal: '터미널에서: 입력 시작',
    typeCommand: '글이나 클러스터 화면에서: 명령 입력 시작',
    leaveTerminal: '터미널 안에서: 나가기',
    interrupt: '터미널 안에서: 선택 영역 복사, 없으면 명령 중단',
    paste: '터미널 안에서: 붙여넣기',
    copyPaste: '터미널 안에서: 복사, 붙여넣기',
    help: '단축키 목록',
  },
};
