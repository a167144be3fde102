import { defineChallenge, enough, open } from '../../src/lessons/challenge.ts';
import { running } from '../../src/lessons/index.ts';

const hostPort = 'mode=host,published=8080,target=80';

export default defineChallenge({
  id: 'one-port-three-hosts',
  number: 11,
  after: 'ingress',
  stars: 2,
  title: { ko: '네 번째가 안 떠요', en: 'No room for the fourth' },
  symptom: {
    ko: '`edge`를 4개로 만들었는데 3개만 떠요.',
    en: 'I asked for four replicas of `edge`, but only three are running.',
  },
  goal: {
    ko: '`edge`를 모두 실행하고, 모든 노드에서 8080번 포트를 여세요.',
    en: 'Get every replica of `edge` running, with port 8080 open on every node.',
  },
  start: 'S3+1',
  setup: [
    `docker service create -d --name edge --replicas 4 --publish ${hostPort} demo/web:1.0`,
    { until: running('edge', '=', 3) },
    'sleep 10',
  ],
  shows: [{ run: `docker service ls --format '{{.Name}} {{.Replicas}}'`, stdout: 'edge 3/4\n' }],
  healthy: [
    {
      run: 'for host in swarm-manager swarm-worker1 swarm-worker2; do curl -s -m 2 $host:8080; done | wc -l',
      stdout: '3\n',
    },
  ],
  checks: [enough('edge', 4), open('edge', 8080)],
  rung: 3,
  hints: [
    {
      ko: '`docker service ps --no-trunc edge`에서 Pending인 태스크의 ERROR 열을 보세요.',
      en: 'see ERROR of the Pending task in `docker service ps --no-trunc edge`.',
    },
    {
      ko: '괄호 안에 포트 이야기가 있어요. 한 호스트의 8080번 포트를 컨테이너 몇 개가 쓸 수 있을까요?',
      en: 'The parentheses mention a port. How many containers can use port 8080 of one host?',
    },
  ],
  ways: [
    {
      name: { ko: '포트를 인그레스로 공개하기', en: 'Publish the port through the routing mesh' },
      actions: [`docker service update --publish-rm ${hostPort} --publish-add 8080:80 edge`],
    },
    {
      name: {
        ko: '포트를 없앤 다음 인그레스로 공개하기',
        en: 'Remove the port, then publish it through the routing mesh',
      },
      actions: [
        'docker service update --publish-rm target=80,mode=host edge',
        'docker service update --publish-add 8080:80 edge',
      ],
    },
    {
      name: { ko: '남는 호스트를 워커로 추가하기', en: 'Add the spare host as a worker' },
      actions: [{ host: 'swarm-worker3', line: 'docker swarm join --token {worker-token} 192.168.99.101:2377' }],
    },
  ],
  nearMisses: [
    {
      actions: ['docker service update --publish-rm 80 --publish-add 8080:80 edge'],
      unmet: 'enough(edge,4)',
      diagnosis: 'host-port-stays',
    },
    {
      // The first command changes nothing, without a warning.
      actions: ['docker service update -d --publish-rm 80 edge', 'docker service update --publish-add 8080:80 edge'],
      unmet: 'enough(edge,4)',
    },
    {
      actions: ['docker service scale edge=3'],
      unmet: 'enough(edge,4)',
      message: {
        ko: 'edge의 태스크 수가 3개로 설정돼 있어요. 4개 이상이어야 해요.',
        en: 'The number of tasks of edge is set to 3; it should be 4 or more.',
      },
    },
    {
      actions: [
        'docker service rm edge',
        'docker service create --name edge --replicas 4 --publish 8080:80 demo/web:1.0',
      ],
      unmet: 'services=same',
      message: {
        ko: 'edge를 지우고 새로 만들었어요. 실행 취소를 누르고 원래 있던 서비스를 고쳐 보세요.',
        en: 'edge was removed and created again. Undo, and repair the one that was there.',
      },
    },
    {
      actions: [`docker service update --publish-rm ${hostPort} edge`],
      unmet: 'open(edge,8080)',
      message: { ko: '8080번 포트가 아직 공개되지 않았어요.', en: 'Port 8080 is not published yet.' },
    },
  ],
  why: {
    ko: 'host 모드로 공개한 포트는 컨테이너가 그 호스트에서 직접 차지해요. 노드가 3대이니 네 번째 태스크는 배치할 곳이 없어요. 인그레스로 공개하면 한 노드에서 여러 태스크가 같은 포트로 응답해요.',
    en: 'A port published in host mode belongs to one container of that host. With three nodes, there is no room for a fourth task. Through the routing mesh, several tasks on one node can answer on the same port.',
  },
});
