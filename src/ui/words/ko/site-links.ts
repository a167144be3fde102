import type * as en from '../en/site-links.ts';

export const siteLinks: typeof en.siteLinks = {
  groups: {
    learn: '배우기',
    practice: '연습하기',
    playground: '실험하기',
    yourApp: '내 앱',
    reference: '참고 자료',
    teach: '강의와 제작',
  },
  links: {
    overview: { name: '스웜의 동작 원리', about: '명령 입력 없이 10분 만에 전체 그림을 살펴봐요.' },
    lessons: { name: '모든 수업', about: '전체 과정과 내 진도를 확인해요.' },
    fromCompose: { name: 'Compose 앱 옮기기', about: '필요한 수업만 골라 듣고 내 앱을 옮겨요.' },
    challenges: { name: '챌린지', about: '증상만 보고 고장 난 스웜을 고쳐요.' },
    onCall: { name: '온콜', about: '매일 새로운 장애를 맡아 원인을 찾고 복구해 보세요.' },
    review: { name: '오늘의 연습', about: '배운 내용에서 골고루 고른 문제를 10분쯤 풀어요.' },
    commands: { name: '명령 모음', about: '수업에 나온 명령을 한 페이지에 모았어요.' },
    playground: {
      name: '플레이그라운드',
      about: '나만의 스웜에서 마음껏 명령을 실행하고, 장애를 일으키고, 시간을 되돌려 보세요.',
    },
    rehearse: {
      name: '변환과 리허설',
      about: 'Compose 프로젝트를 스택으로 바꾸고, 배포하면 어디서 문제가 생길지 미리 확인하세요.',
    },
    import: {
      name: '내 스웜 가져오기',
      about: '운영 중인 스웜을 플레이그라운드에 복제해서 드레인이나 업데이트를 먼저 해 보세요.',
    },
    serve: { name: '내 도구 테스트하기', about: '실제 Docker CLI나 SDK를 에뮬레이터에 연결해요.' },
    teach: {
      name: '강의에 활용하기',
      about: '준비된 강의 계획과 슬라이드로 가르치면서 학습자의 클러스터를 실시간으로 볼 수 있어요.',
    },
    plans: { name: '강의 진행안', about: '1시간, 3시간, 반나절, 이틀 과정의 시간표를 준비해 뒀어요.' },
    handouts: { name: '유인물', about: '수업마다 목표와 요점, 명령을 인쇄할 수 있게 정리했어요.' },
    workshop: { name: '수업 만들기', about: '수업이나 실습을 직접 써서 내 사이트나 LMS에 올릴 수 있어요.' },
    embed: { name: '내 문서에 넣기', about: '내 페이지에 클러스터를 넣거나 실행 버튼을 달아요.' },
    glossary: { name: '용어', about: '스웜의 용어와 태스크 상태를 설명해요.' },
    emulated: { name: '에뮬레이션 범위', about: '지원하는 명령과 옵션, 실제와 다른 점을 정리했어요.' },
    laptop: { name: '내 노트북에서', about: '실제 Docker 호스트 세 대를 띄우고 수업을 따라 해요.' },
    real: { name: '실제 서버에서', about: 'Docker를 설치하고 실제 스웜을 구성해요.' },
    manual: { name: '도구와 매뉴얼', about: '강의, 수업 제작, 임베드, 호스팅에 필요한 것을 모았어요.' },
  },
};
