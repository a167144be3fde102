import type { Cause } from '../cause.ts';

const rule = 'INPUT -p udp --dport 4789 -j DROP';

export const blockedOverlayPort: Cause = {
  id: 'blocked-overlay-port',
  level: 3,
  lesson: 'network-faults',
  area: 'network',
  excludes: ['node'],
  details: () => ({
    inject: { commands: [{ host: '{worker}', line: `iptables -A ${rule}` }] },
    symptom: { failure: 'timed out', extent: 'some' },
    title: {
      en: 'A firewall rule cut one node off the overlay network',
      ko: '방화벽 규칙이 노드 하나를 오버레이 네트워크에서 끊었어요',
    },
    event: {
      en: 'A firewall rule on {worker} starts to drop UDP port 4789.',
      ko: '{worker}의 방화벽이 UDP 4789번 포트를 차단하기 시작해요.',
    },
    explanation: {
      en: 'Containers on different nodes talk through UDP port 4789. {worker} dropped those packets, so every request that had to cross that node failed. Heartbeats use another port, so the node stayed `Ready`.',
      ko: '서로 다른 노드의 컨테이너는 UDP 4789번 포트로 통신해요. {worker|이/가} 이 패킷을 버려서, 그 노드를 거치는 요청이 모두 실패했어요. 하트비트는 다른 포트를 쓰기 때문에 노드는 계속 `Ready`였어요.',
    },
    prevention: {
      en: 'Keep 2377/tcp, 7946/tcp, 7946/udp and 4789/udp open between nodes. When a steady share of requests fails, find the node they have in common before you restart anything.',
      ko: '노드 사이에는 2377/tcp, 7946/tcp, 7946/udp, 4789/udp를 열어 두세요. 일정한 비율로 요청이 실패하면, 무언가를 재시작하기 전에 공통으로 거치는 노드부터 찾으세요.',
    },
    hints: [
      {
        en: 'Send several requests with `curl -m 2`. Which node never shows up in the answers?',
        ko: '`curl -m 2`로 요청을 여러 번 보내 보세요. 응답에 한 번도 나오지 않는 노드가 있나요?',
      },
      {
        en: "Traffic between containers doesn't reach {worker}. Check that node's firewall.",
        ko: '컨테이너 사이의 트래픽이 {worker}에 닿지 않아요. 그 노드의 방화벽을 확인하세요.',
      },
    ],
    diagnosis: [
      {
        run: 'for i in $(seq 6); do curl -sm 2 {url} || echo timeout; done',
        purpose: { en: 'Find the node whose tasks never answer.', ko: '태스크가 응답하지 않는 노드를 찾아요.' },
      },
      {
        run: { host: '{worker}', line: 'iptables -L INPUT -n' },
        purpose: { en: 'Check the firewall on that node.', ko: '그 노드의 방화벽을 확인해요.' },
      },
    ],
    evidence: 'DROP.*dpt:4789|--dport 4789 -j DROP',
    repairs: [
      {
        name: { en: 'Remove the rule.', ko: '규칙을 삭제하세요.' },
        commands: [{ host: '{worker}', line: `iptables -D ${rule}` }],
      },
    ],
    workarounds: [
      [{ host: '{worker}', line: 'iptables -F INPUT' }],
      [{ host: '{worker}', line: 'iptables -I INPUT -p udp --dport 4789 -j ACCEPT' }],
    ],
  }),
};
