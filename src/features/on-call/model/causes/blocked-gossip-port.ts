import type { Cause, Line } from '../cause.ts';
import { remarks } from '../remarks.ts';

const onDbHost = (action: '-A' | '-D'): Line => ({
  host: '{dbHost}',
  line: `for chain in INPUT OUTPUT; do for protocol in tcp udp; do iptables ${action} $chain -p $protocol --dport 7946 -j DROP; done; done`,
});

export const blockedGossipPort: Cause = {
  id: 'blocked-gossip-port',
  level: 3,
  lesson: 'network-faults',
  area: 'network',
  excludes: ['node'],
  // Without a cache on another node, the symptom would depend on where the tasks happen to run.
  fits: ({ services }) => services.cache !== undefined,
  details: () => ({
    // Open connections need no name, so nothing fails until the application restarts.
    inject: { commands: [onDbHost('-A'), 'sleep 15; docker service update -d --force {web}'] },
    history: [
      { host: '{dbHost}', line: 'ss -ltnu' },
      { host: '{dbHost}', line: 'sh /tmp/close-unused-ports.sh' },
      { host: '{dbHost}', line: 'rm /tmp/close-unused-ports.sh' },
    ],
    symptom: { failure: 'error', extent: 'all' },
    remarks: remarks.security,
    title: {
      en: 'A firewall rule cut one node off from service discovery',
      ko: '방화벽 규칙이 노드 하나를 서비스 디스커버리에서 끊었어요',
    },
    event: {
      en: 'Firewall rules on {dbHost} start to drop port 7946. Then `{web}` is restarted, and has to look up its database again.',
      ko: '{dbHost}의 방화벽이 7946번 포트를 차단하기 시작해요. 그 뒤 `{web}` 서비스가 재시작되면서 데이터베이스를 다시 찾아요.',
    },
    explanation: {
      en: 'Nodes tell each other which containers they run through port 7946. When {dbHost} fell silent there, the other nodes forgot its containers, so the name `{dbKey}` stopped resolving. Heartbeats use port 2377, so the manager still showed the node as `Ready` and the database as `Running`.',
      ko: '노드는 7946번 포트로 어떤 컨테이너를 실행 중인지 서로 알려 줘요. {dbHost}의 소식이 끊기자 다른 노드들이 그 노드의 컨테이너를 잊었고, `{dbKey}` 이름도 조회되지 않았어요. 하트비트는 2377번 포트를 쓰기 때문에 매니저에는 노드가 `Ready`, 데이터베이스가 `Running`으로 보였어요.',
    },
    prevention: {
      en: "Keep 7946 open between nodes, for both TCP and UDP. When the name of a running service doesn't resolve, check that port first.",
      ko: '노드 사이의 7946번 포트는 TCP와 UDP 모두 열어 두세요. 실행 중인 서비스의 이름이 조회되지 않으면 이 포트부터 확인하세요.',
    },
    hints: [
      {
        en: 'Read the logs of `{web}`. Which names fail, on which nodes, and where do those services run?',
        ko: '`{web}` 서비스의 로그를 읽어 보세요. 어느 노드에서 어떤 이름을 찾지 못하나요? 그 서비스는 어디에서 실행 중인가요?',
      },
      {
        en: "{dbHost} and the other nodes no longer know about each other's containers. Check that node's firewall.",
        ko: '{dbHost|과/와} 다른 노드들이 서로의 컨테이너를 모르고 있어요. 그 노드의 방화벽을 확인하세요.',
      },
    ],
    diagnosis: [
      {
        run: 'docker service logs --tail 3 {web}',
        purpose: {
          en: 'See which names fail to resolve on which nodes.',
          ko: '어느 노드에서 어떤 이름이 조회되지 않는지 봐요.',
        },
      },
      {
        run: { host: '{dbHost}', line: 'iptables -L INPUT -n' },
        purpose: { en: "Check the firewall on the database's node.", ko: '데이터베이스 노드의 방화벽을 확인해요.' },
      },
    ],
    evidence: 'DROP.*dpt:7946|--dport 7946 -j DROP',
    repairs: [{ name: { en: 'Remove the rules.', ko: '규칙을 삭제하세요.' }, commands: [onDbHost('-D')] }],
    workarounds: [[{ host: '{dbHost}', line: 'iptables -F INPUT && iptables -F OUTPUT' }]],
  }),
};
