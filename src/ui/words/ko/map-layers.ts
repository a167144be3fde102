import type * as en from '../en/map-layers.ts';

export const mapLayers: typeof en.mapLayers = {
  networks: '네트워크',
  networksHelp:
    '같은 네트워크에 있는 서비스는 서로 이름으로 접속할 수 있어요. 네트워크를 고르면 거기에 연결된 태스크가 강조돼요.',
  noServices: '서비스 없음',
  routingMesh: '공개한 포트로 들어온 연결을 전달',
  ports: '공개한 포트',
  portsHelp:
    'ingress 포트는 모든 호스트에서 응답해요. 라우팅 메시가 연결을 실행 중인 태스크로 넘겨주거든요. host 포트는 태스크가 있는 호스트에서만 응답해요.',
  noPorts: '포트를 공개한 서비스가 없어요.',
  everyHost: '모든 호스트',
  hosts: '호스트 {n}대',
  anyPort: '호스트가 정하는 포트',
  unserved: '실행 중인 태스크가 없어 응답하지 않음',
};
