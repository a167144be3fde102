import type { Text } from '../../lessons/text.ts';

const text = (ko: string, en: string): Text => ({ ko, en });

/** The words for the offline copy and for new releases. */
export const offlineWords = {
  complete: text('이제 인터넷 없이도 모든 수업을 들을 수 있어요.', 'The whole course is available offline.'),
  downloading: text('오프라인에서도 쓸 수 있게 내려받고 있어요.', 'Downloading the course for offline use.'),
  progress: text('다운로드 진행률', 'Download progress'),
  onRequest: text(
    '데이터 절약 모드라서 오프라인용 파일을 내려받지 않았어요.',
    "Data saving is on, so the course hasn't been downloaded for offline use.",
  ),
  download: text('내려받기', 'Download'),
  interrupted: text(
    '오프라인용 파일을 내려받다가 멈췄어요. 다시 연결되면 이어서 받아요.',
    'The offline download is paused. It will continue when the site can be reached again.',
  ),
  full: text(
    '브라우저 저장 공간이 부족해서 오프라인용 파일을 저장하지 못했어요.',
    "Your browser doesn't have enough storage to keep the course offline.",
  ),
  again: text('이어받기', 'Resume'),
  tryAgain: text('다시 받기', 'Try again'),
  newRelease: text(
    '새 버전이 나왔어요. 새로고침해도 실습과 진도는 그대로 남아요.',
    'A new version is available. Reloading keeps your lab and your progress.',
  ),
  reload: text('새로고침', 'Reload'),
  later: text('나중에', 'Later'),
} as const satisfies Readonly<Record<string, Text>>;
