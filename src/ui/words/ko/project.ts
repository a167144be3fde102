import type * as en from '../en/project.ts';

export const project: typeof en.project = {
  title: '테스트 항목',
  about: '클러스터의 사본에서 실행하니 몇 번이든 해 보세요.',
  unsaved: '편집기에 저장하지 않은 내용은 테스트에 반영되지 않아요.',
  savedSince: '이 결과가 나온 뒤에 파일을 저장했어요. 테스트를 다시 실행하세요.',
  tested: '테스트가 끝났어요. {all}개 항목 중 {n}개를 통과했어요.',
  passed: '통과했어요.',
  failed: '실패했어요.',
  taughtIn: '도움이 되는 수업:',
  promises: '계속 지켜야 할 약속 {n}개',
  promisesKept: '이전 약속 {all}개 중 {n}개를 지킴',
  promisedIn: '이 약속을 한 곳:',
  lastTime: '지난 테스트:',
  score: {
    noticed: '오류를 겪은 고객 {n}명',
    lost: '사라진 주문 {n}건',
    own: '내 최고 기록: {result}.',
    ours: '저희 기록은 {n|이에요/예요}. 도전해 보세요.',
    matched: '저희 기록과 같아요.',
    beaten: '저희 기록({n})을 넘었어요.',
  },
  watch: '리플레이 보기',
  skip: '결과로 건너뛰기',
  stillTesting: '나머지 항목은 아직 테스트 중이에요.',
  overall: '전체 {all}개 항목 중 {n}개를 충족했어요.',
  allResults: '전체 결과 보기',
  historyOf: '{service} 히스토리',
  storefront: {
    title: '고객이 보는 화면',
    some: '일부 고객이 보는 화면',
    servers: '서버',
    failures: {
      refused: '연결이 거부됐어요.',
      'timed out': '페이지가 열리지 않아요.',
      certificate: '신뢰할 수 없는 인증서예요.',
      error: '사이트가 오류로 응답했어요.',
      'wrong page': '엉뚱한 페이지가 나와요.',
      order: '주문이 접수되지 않았어요.',
    },
  },
  card: {
    open: '성적표',
    title: '성적표: {title}',
    kept: '지킨 약속',
    served: '문제없이 이용한 고객',
    orders: '보존된 주문',
    share: '성적표 공유',
    shared: '링크를 여는 사람은 이 결과만 보게 돼요. 입력한 명령과 파일은 들어가지 않아요.',
    unproven: '보낸 사람이 공유한 결과를 그대로 보여 드려요.',
  },
  request: '요청 내용:',
  tryIt: '이 프로젝트 해 보기',
  replay: '클러스터 사본에서 일어난 일을 보여 드려요.',
  again: '다시 재생',
  progress: '리플레이 재생 위치',
  share: '리플레이 공유',
  shared: '링크를 여는 사람은 같은 클러스터에서 같은 테스트를 보게 돼요. 입력한 명령과 파일도 함께 공유돼요.',
  files: {
    startedWith: {
      own: '지난 프로젝트에서 직접 만든 파일로 새 서버를 준비했어요.',
      provided: '지난 프로젝트의 예시 답안에서 시작해요.',
    },
    startWith: { own: '내 파일로 시작하기', provided: '예시 답안으로 시작하기' },
    confirm:
      '새 서버에서 프로젝트를 처음부터 시작해요. 지난 프로젝트의 내 파일은 남아 있어서 언제든 다시 바꿀 수 있어요.',
    startOver: '처음부터 시작',
    download: '내 파일 내려받기',
    readme:
      '“{title}” 프로젝트에서 만든 파일이에요. 다음에 할 일은 프로젝트 끝의 정리에 나와 있어요.\n{address}\n\n' +
      '{script} 스크립트는 스웜 구성이나 노드 라벨처럼 실습에서 직접 설정한 것을 새 호스트에 다시 만들어요. ' +
      '스택을 배포하기 전에 첫 번째 호스트에서 실행하세요. 볼륨에 저장된 데이터는 들어 있지 않아요.\n',
    tooLarge:
      '`{folder}` 폴더가 파일 {n}개 또는 {size}KB를 넘어서 내려받거나 다음 프로젝트로 가져갈 수 없어요. 필요 없는 파일을 다른 곳으로 옮기세요.',
    notKept: '다음 프로젝트에서 쓸 파일을 브라우저에 저장하지 못했어요. 내려받아서 보관하세요.',
    notSaved: '내려받지 못했어요. 다시 시도해 주세요.',
  },
};
