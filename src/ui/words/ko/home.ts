import type * as en from '../en/home.ts';

export const home: typeof en.home = {
  headline: '직접 고장\u00a0내며 배우는 Docker\u00a0Swarm',
  lead: '이 탭 안에서 가상의 서버 세\u00a0대가 돌아가고 있어요. 설치할 것도, 가입할 것도 없어요.',
  honest: '`docker` 명령과 출력을 실제 Docker Swarm처럼 재현한 에뮬레이터예요. 설치도 계정도 시간 제한도 없어요.',
  all: '수업 {n}개 모두 보기',
  begin: '{n}과 시작하기',
  resume: '{n}과 {step}단계부터 이어서 하기',
  far: '수업 {all}개 중 {done}개 완료',
  allDone: '수업 {all}개를 모두 마쳤어요. 아래 클러스터에서 자유롭게 연습해 보세요.',
  afterAll: '챌린지 풀어 보기',
  running: '실행 중인 클러스터',
  noScript: '실습하려면 JavaScript를 켜야 해요. 글은 그대로 읽을 수 있어요.',
  demo: {
    cut: '전원 끄기',
    turnOn: '다시 켜기',
    openTerminal: '터미널 열기',
    hideTerminal: '터미널 닫기',
    suggestions: '실행해 보기:',
    scenes: {
      serving: '서버 세 대가 쇼핑몰 방문자를 나눠 받고 있어요. `{host}` 서버가 죽으면 방문자는 어떻게 될까요?',
      unnoticed:
        '`{host}` 서버가 죽었지만 매니저는 아직 몰라요. 다른 서버가 그쪽으로 요청을 넘기는 몇 초 동안은 타임아웃이 나요.',
      replacing: '매니저가 `{host}` 서버의 장애를 알아채고, 대신할 컨테이너를 띄우고 있어요.',
      recovered: '`{host}` 서버 없이도 쇼핑몰 컨테이너 세 개가 모두 실행 중이에요. 아무도 손대지 않았는데도요.',
      booting: '`{host}` 서버가 다시 연결되기를 기다리고 있어요.',
      starting: '쇼핑몰 컨테이너가 모자라서 매니저가 새로 띄우고 있어요.',
      back: '`{host}` 서버는 정상이지만 맡은 일이 없어요. 스웜은 멀쩡한 컨테이너를 굳이 옮기지 않거든요.',
      changed: '직접 바꾼 클러스터예요. 터미널에서 계속 실험하거나, 처음부터 다시 시작해 전원을 꺼 보세요.',
    },
  },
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
