import type * as en from '../en/home.ts';

export const home: typeof en.home = {
  problem:
    '서버가 죽으면 컨테이너도 함께 멈춰요. 스웜은 서버 여러 대를 하나로 묶고, 멈춘 컨테이너를 다른 서버에 새로 띄워 줘요.',
  headline: {
    first: '이 탭 안에서 호스트 세\u00a0대가 실행\u00a0중이에요.',
    second: '명령을 입력해 Docker\u00a0Swarm을 배워\u00a0보세요.',
  },
  honest: '`docker` 명령과 출력을 실제 Docker Swarm처럼 재현한 에뮬레이터예요. 설치도 계정도 시간 제한도 없어요.',
  all: '전체 수업 보기',
  begin: '{n}과 시작하기',
  resume: '{n}과 {step}단계부터 이어서 하기',
  far: '수업 {all}개 중 {done}개 완료',
  allDone: '수업 {all}개를 모두 마쳤어요. 아래 클러스터에서 자유롭게 연습해 보세요.',
  afterAll: '챌린지 풀어 보기',
  running: '실행 중인 클러스터',
  noScript: '실습하려면 JavaScript를 켜야 해요. 글은 그대로 읽을 수 있어요.',
  hint: '누르면 바로 실행돼요',
  endOne: '컨테이너 하나 강제 종료하기',
  course: '수업',
  courseNote: '단계마다 필요한 클러스터가 준비돼 있어서 어디서든 시작할 수 있어요.',
  forWhom:
    '컨테이너를 한 번쯤 실행해 본 개발자와 운영자를 위한 수업이에요. 마치면 서버 여러 대를 스웜으로 묶고, 중단 없이 배포하고, 장애를 찾아 고칠 수 있어요. 모두 하면 {n}시간쯤 걸려요.',
  done: '완료',
  begun: '{done}/{all} 이어서 하기',
  minutes: '{n}분',
  tools: '내 환경으로 실험하기',
  others: '강의와 문서에 활용하기',
  real: '실제 Docker와 같은 점, 다른 점',
  realText: {
    emulator:
      '이 탭의 Docker는 TypeScript로 만든 에뮬레이터예요. 명령과 출력, 오류 메시지, 걸리는 시간을 실제 Docker Swarm에서 기록한 것과 비교해요.',
    limits:
      '컨테이너 안에 리눅스 커널은 없고, 이미지마다 작은 프로그램이 실제 프로그램처럼 동작해요. 지원하지 않는 기능은 실행하지 않고 그렇다고 알려 줘요.',
  },
  facts: {
    version: '재현한 Docker Engine과 CLI 버전',
    lessons: '실습이 있는 수업',
    requests: '실습 중에 이 탭 밖으로 나가는 요청',
  },
};
