import type * as en from '../../en/diagrams/containers.ts';

export const containersDiagram: typeof en.containersDiagram = {
  image: '이미지 {name}',
  readOnly: '읽기 전용',
  downloading: '내려받는 중…',
  pulling: '{name} 이미지를 이 호스트에 내려받고 있어요.',
  hostPort: '호스트 포트 {port}',
  leadsNowhere: '연결된 컨테이너 없음',
  ownPort: '컨테이너 포트 {port}',
  ownFiles: '이 컨테이너만의 파일 {n}개: {names}',
};
