import type { Cause } from '../cause.ts';
import { remarks } from '../remarks.ts';

const rule = 'DOCKER-USER -i eth0 ! -s 10.8.0.0/16 -p tcp -j DROP';

export const dockerUserRule: Cause = {
  id: 'docker-user-rule',
  level: 3,
  lesson: 'ingress',
  area: 'network',
  excludes: ['node', 'entry'],
  details: () => ({
    inject: { commands: [{ host: '{worker}', line: `iptables -I ${rule}` }] },
    symptom: { failure: 'timed out', extent: 'some' },
    remarks: remarks.security,
    title: {
      en: 'A rule in `DOCKER-USER` blocked the site on one node',
      ko: '`DOCKER-USER` 체인의 규칙이 노드 하나에서 사이트를 막았어요',
    },
    event: {
      en: "A rule on {worker} starts to admit only the office's network to published ports.",
      ko: '{worker}에 사무실 네트워크만 게시된 포트에 접속하게 하는 규칙이 추가돼요.',
    },
    explanation: {
      en: 'The rule was meant to protect an internal tool, but it named no port, so it blocked the site as well. Packets for published ports are forwarded to containers and never pass `INPUT`, which is why that chain looked harmless.',
      ko: '내부 도구를 보호하려던 규칙인데 포트를 지정하지 않아서 사이트까지 막았어요. 게시된 포트로 온 패킷은 `INPUT` 체인을 거치지 않고 컨테이너로 포워딩되기 때문에, `INPUT`만 봐서는 문제가 없어 보였어요.',
    },
    prevention: {
      en: 'Limit rules in `DOCKER-USER` to one port with `--ctorigdstport`, and test from another machine.',
      ko: '`DOCKER-USER` 체인의 규칙에는 `--ctorigdstport`로 포트를 지정하고, 다른 컴퓨터에서 접속해 확인하세요.',
    },
    hints: [
      {
        en: 'Users connect to all three nodes. Do all three answer alike?',
        ko: '사용자는 세 노드 모두로 접속해요. 세 노드의 응답이 모두 같은가요?',
      },
      {
        en: '{worker} drops packets on their way to containers. Look for a rising counter in `iptables -L -nv`.',
        ko: '{worker|이/가} 컨테이너로 가는 패킷을 버려요. `iptables -L -nv`에서 카운터가 올라가는 규칙을 찾으세요.',
      },
    ],
    diagnosis: [
      {
        run: 'for node in 101 102 103; do curl -sSm 3 {scheme}://192.168.99.$node:{port}; done',
        purpose: { en: 'Ask each node in turn.', ko: '노드마다 요청을 보내 봐요.' },
      },
      {
        run: { host: '{worker}', line: 'iptables -L DOCKER-USER -nv' },
        purpose: { en: 'See which rule counts the packets.', ko: '어느 규칙에 패킷이 걸리는지 봐요.' },
      },
    ],
    evidence: '10\\.8\\.0\\.0/16',
    repairs: [
      {
        name: { en: 'Remove the rule.', ko: '규칙을 삭제하세요.' },
        commands: [{ host: '{worker}', line: `iptables -D ${rule}` }],
      },
    ],
    workarounds: [
      [{ host: '{worker}', line: 'iptables -I DOCKER-USER -p tcp -m conntrack --ctorigdstport {port} -j RETURN' }],
    ],
  }),
};
