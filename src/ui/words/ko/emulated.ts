import type * as en from '../en/emulated.ts';

export const emulated: typeof en.emulated = {
  figures: {
    commands: { figure: '{emulated}/{all}', meaning: '동작하는 명령. 나머지는 지원하지 않는다고 알려 줘요.' },
    flags: { figure: '{flags}', meaning: '동작하는 명령의 플래그' },
    score: { figure: '{score} %', meaning: '실제 스웜과 출력이 같은 명령의 비율' },
  },
  meaning:
    '마지막 숫자는 Docker Engine 28과 29로 만든 실제 스웜에서 기록한 명령을 에뮬레이터에서도 실행해 비교한 결과예요. ID와 시각처럼 매번 달라지는 값을 빼고 출력과 종료 코드가 같아야 하고, 걸린 시간도 비슷해야 해요. 태스크가 어느 노드에 배치되는지처럼 우연에 따라 달라지는 결과는 여러 번 실행해서 한 번이라도 같으면 일치한 것으로 세요.',
  images:
    '이미지는 약 860개 저장소의 태그, 포트, 설정을 알고 있어요. 모르는 이미지라도 있을 법한 이름이면 대역이 대신 실행돼요. 대역은 로그 첫 줄과 페이지에서 스스로 대역이라고 밝히고, 서비스의 포트에서 응답하고, 흔히 쓰는 헬스 체크를 통과해요. 잘못 적은 이름이나 없는 태그는 실제처럼 실패해요.',
  filter: '명령이나 플래그 검색',
  onlyRefused: '지원하지 않는 것만',
  shown: '명령 {n}개',
  working: '{all}개 중 {n}개 동작',
  command: '명령',
  flagsHead: '플래그',
  state: '상태',
  yes: '동작',
  no: '미지원',
  also: '별칭: {names}',
  idle: '입력하면 효과가 없다는 경고가 나오는 플래그 {n}개',
  refusedFlags: '지원하지 않는 플래그 {n}개',
  top: '최상위 명령',
  refused: '플러그인과 그 밖의 명령',
};
