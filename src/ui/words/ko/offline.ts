import type * as en from '../en/offline.ts';

export const offline: typeof en.offline = {
  complete: '이제 인터넷 없이도 모든 수업을 한국어로 들을 수 있어요.',
  downloading: '오프라인에서도 쓸 수 있게 내려받고 있어요.',
  progress: '다운로드 진행률',
  onRequest: '데이터 절약 모드라서 오프라인용 파일을 내려받지 않았어요.',
  download: '내려받기',
  interrupted: '오프라인용 파일을 내려받다가 멈췄어요. 다시 연결되면 이어서 받아요.',
  full: '브라우저 저장 공간이 부족해서 오프라인용 파일을 저장하지 못했어요.',
  again: '이어받기',
  tryAgain: '다시 받기',
  newRelease: '새 버전이 나왔어요. 새로고침해도 실습과 진도, 편집 중인 내용은 그대로 남아요.',
  replaced: '사이트가 업데이트돼서 새로고침해야 해요. 저장하지 않은 내용이 있다면 먼저 복사해 두세요.',
  updated: '사이트가 업데이트돼서 새 버전으로 다시 열었어요.',
  noLanguage: '다른 언어는 아직 오프라인에서 볼 수 없어요. 인터넷에 연결됐을 때 한 번 열어 두세요.',
  reload: '새로고침',
  later: '나중에',
};
