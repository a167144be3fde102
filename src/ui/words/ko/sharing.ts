import type * as en from '../en/sharing.ts';

export const sharing: typeof en.sharing = {
  title: '실습 공유하기',
  what: '링크에 클러스터와 지금까지 한 일이 모두 들어 있어요. 서버에는 아무것도 올리지 않아요.',
  secrets: '이 실습에는 비밀 정보가 들어 있어요.',
  secretsText:
    '링크나 파일을 받은 사람은 {kinds}까지, 입력하거나 저장한 내용을 모두 읽을 수 있어요. 실제로 쓰는 값이라면 입력하기 전 시점을 골라 공유하세요.',
  secretKinds: {
    secret: '시크릿에 넣은 값',
    login: '`docker login` 비밀번호',
    password: '명령이나 파일에 적은 비밀번호와 토큰',
    key: '개인 키',
  },
  upTo: '공유할 시점',
  now: '지금 상태',
  link: '링크',
  copy: '링크 복사',
  copied: '복사했어요',
  size: '{n}KB',
  tooLong: '링크가 {n}KB예요. 이렇게 긴 링크는 채팅이나 메일에서 잘릴 수 있으니 파일로 공유하세요.',
  tooLarge:
    '실습이 너무 커서 공유할 수 없어요. 입력이 20,000개를 넘거나 실습에 든 파일이 너무 커요. 더 이른 시점을 골라 보세요.',
  failed: '이 실습으로는 링크를 만들 수 없어요.',
  file: '파일로 저장',
  transcript: '명령과 출력 저장(Markdown)',
  making: '링크를 만들고 있어요',
  close: '닫기',
  embed: '내 페이지에 이 수업 넣기',
  embedText: '독자가 버튼을 누르면 내 페이지 안에서 수업이 실행돼요. 누르기 전에는 실습을 내려받지 않아요.',
  withText: '목표뿐 아니라 수업 본문도 함께 넣기',
  element: 'HTML 요소',
  frame: 'iframe(스크립트를 쓸 수 없는 페이지용)',
  packageText: 'Moodle이나 Canvas 같은 LMS에 코스 패키지를 올리면 학습자의 진도가 기록돼요.',
  package: '코스 패키지 저장(SCORM 1.2)',
  makingPackage: '패키지를 만들고 있어요',
  found: '공유받은 실습',
  poster: '공유한 시점의 클러스터',
  hosts: '호스트 {n}대',
  inputs: '명령과 조작 {n}회',
  minutes: '{n}분 분량',
  fromLesson: '수업 중에 만든 실습이에요.',
  toLesson: '해당 수업으로 가기',
  ask: '실습을 열면 기록된 작업을 다시 실행해요. 이 탭에서만 실행되고, 내 실습에는 영향이 없어요.',
  open: '이 실습 열기',
  faults: {
    damaged: '공유받은 실습을 읽을 수 없어요. 링크나 파일의 일부가 빠졌거나 바뀌었어요. 다시 보내 달라고 하세요.',
    newer:
      '더 최신 버전의 Swarmbox에서 만든 실습이에요. 페이지를 새로고침하거나, 사이트 운영자에게 업데이트를 요청하세요.',
    large:
      '공유받은 실습이 너무 커서 열 수 없어요. 입력이 20,000개를 넘거나 실습에 든 파일이 너무 커요. 더 이른 시점으로 다시 공유해 달라고 하세요.',
  },
  andMore: '… 외 {n}개',
};
