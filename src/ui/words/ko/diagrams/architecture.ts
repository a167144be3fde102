import type * as en from '../../en/diagrams/architecture.ts';

export const architectureDiagram: typeof en.architectureDiagram = {
  port: '{port}번 포트',
  anyPort: '임의의 포트',
  calls: '{from} → {first}',
  callsTwo: '{from} → {first}, {second}',
  callsMany: '{from} → 서비스 {n}개',
  says: {
    neutral: '지금 각 호스트에서 실행 중인 것들이에요.',
    nothing: '그릴 서비스가 없어요.',
    noCalls: '아직 다른 서비스를 호출한 서비스가 없어요. 호출이 생기면 화살표가 나타나요.',
    calls: '지금까지 오간 호출이에요: {calls}.',
    manyCalls: '서비스 사이의 화살표 {n}개는 모두 실제로 오간 호출이에요.',
    only: '서비스는 {service} 하나이고, 태스크 {n}개가 실행 중이에요.',
    short: '{service}의 태스크 {all}개 중 {n}개만 실행 중이에요.',
    down: '{service}의 태스크가 하나도 실행 중이 아니에요.',
    failed: '{from|이/가} 마지막으로 {to|을/를} 호출했을 때 연결하지 못했어요.',
    apart: '{from|과/와} {to|은/는} 함께 쓰는 네트워크가 없어서 연결할 수 없어요.',
  },
};
