import type * as en from '../../en/diagrams/containers.ts';

export const containersDiagram: typeof en.containersDiagram = {
  image: '이미지 {name}',
  readOnly: '읽기 전용',
  downloading: '내려받는 중…',
  pulling: '{name} 이미지를 이 호스트에 내려받고 있어요.',
  logKept: '{name|은/는} 종료됐지만, 마지막으로 출력한 내용은 로그에 남아 있어요.',
  started: '{name|은/는} {image} 이미지로 띄운 컨테이너예요.',
  changed: '{name}에 이미지에는 없는 파일이 생겼어요.',
  twins: '{name|과/와} {other|은/는} 같은 {image} 이미지로 띄웠지만 서로 다른 컨테이너예요.',
  configured: '{name|은/는} {image} 이미지에 {names} 설정을 주고 만든 컨테이너예요.',
  hostPort: '호스트 포트 {port}',
  leadsNowhere: '연결된 컨테이너 없음',
  ownPort: '컨테이너 포트 {port}',
  ownFiles: '이 컨테이너만의 파일 {n}개: {names}',
};
