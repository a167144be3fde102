import type * as en from '../../en/diagrams/images.ts';

export const imagesDiagram: typeof en.imagesDiagram = {
  registry: '{host}의 레지스트리',
  empty: '비어 있음',
  digest: '다이제스트 {digest}',
  push: '↑ push',
  pull: '↓ pull',
  pullWithCredentials: '노드가 내 인증 정보로 이미지를 받아요',
  sentSpec: '매니저에 스펙 전송',
  says: {
    neutral: '호스트별로 지금 실행 중인 컨테이너예요.',
    nothing: '아직 빌드하거나 푸시한 이미지가 없어요.',
    local: '{name} 이미지는 {host}에만 있어요.',
    pushed: '{name} 이미지가 레지스트리에 올라갔어요.',
    pulled: '{service|을/를} 실행하는 노드들이 레지스트리에서 {name} 이미지를 받아 갔어요.',
    refused: '{host|이/가} 레지스트리에서 {name} 이미지를 받지 못했어요.',
    refusedMany: '노드 {n}대가 레지스트리에서 {name} 이미지를 받지 못했어요.',
    retagged: '레지스트리의 {name|이/가} 이제 다른 빌드를 가리켜요.',
  },
};
