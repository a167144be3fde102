import type { Cause } from '../cause.ts';
import { withoutRollback } from '../changes.ts';
import { entryOf } from '../entry.ts';
import { remarks } from '../remarks.ts';

export const hostModeWithoutTask: Cause = {
  id: 'host-mode-without-task',
  level: 2,
  lesson: 'ingress',
  area: 'entry',
  excludes: ['node'],
  fits: (app) => app.services.proxy !== undefined && !entryOf(app).usesHostMode,
  details: () => ({
    inject: {
      edits: [{ service: 'proxy', from: '"{port}:{port}"', to: '{ target: {port}, published: {port}, mode: host }' }],
      commands: ['docker service update -d --label-add client-ip=preserved {proxy}'],
    },
    commit: 'Preserve client addresses',
    symptom: { failure: 'refused', extent: 'some' },
    remarks: remarks.release,
    title: {
      en: 'Host-mode publishing left one node without the port',
      ko: '호스트 모드로 바꾸자 노드 하나의 포트가 닫혔어요',
    },
    event: {
      en: "`{proxy}` is switched to `mode: host`, so that it sees the clients' real IP addresses.",
      ko: '클라이언트의 실제 IP 주소를 보려고 `{proxy}` 서비스의 포트를 `mode: host`로 바꿔요.',
    },
    explanation: withoutRollback({
      en: 'The routing mesh opens a published port on every node, but host mode opens it only where a task runs. `{proxy}` has two replicas and users connect to three nodes, so the third node refused every connection.',
      ko: '라우팅 메시는 공개한 포트를 모든 노드에서 열지만, 호스트 모드는 태스크가 실행 중인 노드에서만 열어요. `{proxy}` 서비스의 레플리카는 2개인데 사용자는 노드 3대로 접속하니, 나머지 한 대는 연결을 모두 거부했어요.',
    }),
    prevention: {
      en: 'Run a host-mode service in global mode, or put a load balancer with health checks in front of the nodes.',
      ko: '호스트 모드로 공개하는 서비스는 글로벌 모드로 실행하거나, 노드 앞에 헬스 체크를 하는 로드 밸런서를 두세요.',
    },
    hints: [
      {
        en: 'Try each node in turn. What do the nodes that answer have in common?',
        ko: '노드마다 차례로 요청해 보세요. 응답하는 노드의 공통점은 무엇인가요?',
      },
      {
        en: '`{proxy}` publishes its port in host mode, so only the nodes that run one of its tasks listen.',
        ko: '`{proxy}` 서비스가 포트를 호스트 모드로 공개해서, 태스크가 있는 노드만 연결을 받아요.',
      },
    ],
    diagnosis: [
      {
        run: 'for i in 1 2 3; do curl -sS {scheme}://192.168.99.10$i:{port}; done',
        purpose: { en: 'Find the node that refuses connections.', ko: '연결을 거부하는 노드를 찾아요.' },
      },
      {
        run: 'docker service inspect --pretty {proxy}',
        purpose: { en: 'See how the port is published.', ko: '포트를 어떤 모드로 공개했는지 봐요.' },
      },
    ],
    evidence: 'PublishMode\\W+host|mode: host',
    repairs: [
      {
        name: { en: 'Publish the port through the routing mesh again.', ko: '포트를 다시 라우팅 메시로 공개하세요.' },
        commands: ["sed -i 's/mode: host/mode: ingress/' {file}", '{deploy}'],
      },
      {
        name: {
          en: 'Keep host mode, and run a task on every node.',
          ko: '호스트 모드는 그대로 두고, 모든 노드에서 태스크를 실행하세요.',
        },
        commands: [
          "sed -i '/^  {proxyKey}:/,/^$/s/replicas: 2/mode: global/' {file}",
          'docker service rm {proxy}',
          '{deploy}',
        ],
      },
    ],
    workarounds: [['docker service scale -d {proxy}=3']],
  }),
};
