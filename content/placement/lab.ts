import {
  both,
  conv,
  defineLesson,
  evicted,
  moved,
  on,
  only,
  pending,
  running,
  seen,
  spec,
} from '../../src/lessons/index.ts';
import { predictions } from './predictions.ts';

/** A tool that manages the swarm through the API of the engine on its node. */
const createPortainer = (more: string): string =>
  `docker service create --name portainer ${more} -p 9000:9000 --mount type=bind,source=/var/run/docker.sock,target=/var/run/docker.sock portainer/portainer-ce`;
const cachePending = { ko: 'cache가 Pending으로 기다리는 것', en: 'cache waiting as Pending' };
const oneTaskPending = both(pending('one'), running('one', '=', 3));

export default defineLesson({
  id: 'placement',
  number: 17,
  title: { ko: '제약과 배치', en: 'Constraints and placement' },
  minutes: 14,
  start: 'S3',
  steps: [
    {
      id: 'role',
      title: { ko: '매니저에서만 실행해요', en: 'Run a service on managers only' },
      goal: {
        ko: '관리 도구 `portainer`를 매니저에서만 실행해요.',
        en: 'Run the admin tool `portainer` on a manager only.',
      },
      // With a task on the manager already, the scheduler would choose a worker.
      setup: [
        'docker service create -d --name monitor --constraint node.role==manager demo/web:1.0',
        { until: conv('monitor', 1) },
      ],
      checks: [conv('portainer', 1), only('portainer', 'node.role==manager')],
      hint: {
        ko: '제약 조건은 `키==값`으로 써요. 노드의 역할은 `node.role`이에요.',
        en: 'Write a constraint as `key==value`. The role of a node is `node.role`.',
      },
      solution: [
        { host: 'swarm-worker1', line: 'docker node ls' },
        createPortainer('--constraint node.role==manager'),
        'docker service ps portainer',
      ],
      alternatives: [
        [createPortainer('-d --constraint node.hostname==swarm-manager')],
        [createPortainer('-d --constraint node.role!=worker')],
        [createPortainer('-d'), 'docker service update --constraint-add node.role==manager portainer'],
      ],
      nearMisses: [
        {
          actions: [createPortainer('-d')],
          unmet: 'only(portainer,node.role==manager)',
          message: {
            ko: 'portainer는 swarm-worker1에도 배치될 수 있어요.',
            en: 'portainer could also be placed on swarm-worker1.',
          },
        },
        {
          actions: [
            'docker node update --availability drain swarm-worker1; docker node update --availability drain swarm-worker2',
            createPortainer('-d'),
          ],
          unmet: 'only(portainer,node.role==manager)',
        },
        {
          actions: [createPortainer('-d --constraint node.role=manager')],
          unmet: 'conv(portainer,1)',
          message: { ko: '서비스 portainer가 없어요.', en: 'Service portainer does not exist.' },
          diagnosis: 'constraint-operator',
        },
        {
          actions: [
            createPortainer('-d --constraint node.rule==manager'),
            'sleep 3',
            'docker service ps --no-trunc portainer',
          ],
          unmet: 'conv(portainer,1)',
          message: { ko: 'portainer: 1개 중 0개가 실행 중이에요.', en: 'Running tasks of portainer: 0 of 1.' },
          diagnosis: 'constraints-unmet',
        },
      ],
      expects: [
        {
          at: 'start',
          run: createPortainer('--constraint node.role=manager'),
          stderr: 'constraint expected one operator from ==, !=\n',
          exit: 1,
        },
        { at: 'start', run: createPortainer('-d --constraint node.rule==manager') },
        {
          run: { host: 'swarm-worker1', line: 'test -S /var/run/docker.sock && docker node ls' },
          stderr: 'This node is not a swarm manager.',
          exit: 1,
        },
      ],
      predictions: predictions.role,
      outputs: { placed: { run: 'docker service ps portainer', mark: /swarm-manager/ } },
    },
    {
      id: 'label',
      title: { ko: '라벨이 있는 노드에서만 실행해요', en: 'Run a service on labelled nodes' },
      goal: {
        ko: '`disk=ssd`가 조건인 `cache`를 만들고, 노드에 라벨을 붙여 실행해요.',
        en: 'Create `cache` with the constraint `disk=ssd`, then label a node.',
      },
      checks: [seen(pending('cache'), cachePending), conv('cache', 1), only('cache', 'node.labels.disk==ssd')],
      hint: {
        ko: '`docker service ps --no-trunc cache`의 ERROR 열에서 괄호 안에 이유가 나와요.',
        en: 'The reason is in the parentheses under ERROR in `docker service ps --no-trunc cache`.',
      },
      solution: [
        'docker service create -d --name cache --constraint node.labels.disk==ssd redis',
        { until: pending('cache') },
        'docker service ps --no-trunc cache',
        'docker node update --label-add disk=ssd swarm-worker1',
      ],
      alternatives: [
        [
          'docker service create -d --name cache --constraint node.labels.disk==ssd redis',
          { until: pending('cache') },
          'docker node update --label-add disk=ssd swarm-manager',
        ],
        [
          'docker service create -d --name cache --constraint node.labels.disk==ssd redis',
          { until: pending('cache') },
          'for n in swarm-worker1 swarm-worker2; do docker node update --label-add disk=ssd $n; done',
        ],
        [
          'docker service create -d --name cache --constraint node.labels.disk==ssd --constraint node.role==worker redis',
          'sleep 5',
          'docker node update --label-add disk=ssd swarm-worker2',
        ],
      ],
      nearMisses: [
        {
          actions: [
            'docker service create -d --name cache --constraint node.labels.disk==ssd redis',
            { until: pending('cache') },
            'docker service update -d --constraint-rm node.labels.disk==ssd cache',
          ],
          unmet: 'only(cache,node.labels.disk==ssd)',
          message: {
            ko: 'cache는 swarm-manager에도 배치될 수 있어요.',
            en: 'cache could also be placed on swarm-manager.',
          },
        },
        {
          actions: [
            'docker node update --label-add disk=ssd swarm-worker1',
            'docker service create -d --name cache --constraint node.labels.disk==ssd redis',
          ],
          unmet: 'seen(pending(cache))',
          message: {
            ko: '아직 확인하지 못했어요: cache가 Pending으로 기다리는 것.',
            en: 'Not seen yet: cache waiting as Pending.',
          },
        },
        {
          actions: [
            'docker service create -d --name cache --constraint node.labels.disk==ssd redis',
            'docker node update --label-add disk=SDD swarm-worker1',
          ],
          unmet: 'conv(cache,1)',
          message: { ko: 'cache: 1개 중 0개가 실행 중이에요.', en: 'Running tasks of cache: 0 of 1.' },
        },
      ],
      expects: [
        {
          at: 'start',
          run: 'docker service create -d -q --name cache --constraint node.labels.disk==ssd redis; sleep 3; docker service ps --no-trunc cache',
          stdout: '"no suitable node (scheduling constraints not satisfied on 3 nodes)"',
        },
        {
          run: `docker service ps -f desired-state=running --format '{{.Node}}' cache`,
          stdout: 'swarm-worker1\n',
        },
      ],
      predictions: predictions.label,
      outputs: {
        waiting: {
          columns: ['ERROR'],
          at: 'start',
          run: `docker service create -d -q --name cache --constraint node.labels.disk==ssd redis > /dev/null; sleep 3; docker service ps --no-trunc --format 'table {{.Name}}\\t{{.CurrentState}}\\t{{.Error}}' cache`,
          mark: /no suitable node/,
        },
      },
    },
    {
      id: 'label-moves',
      title: { ko: '라벨을 다른 노드로 옮겨요', en: 'Move the label to another node' },
      goal: {
        ko: '`disk=ssd` 라벨을 다른 노드로 옮겨 `cache`도 옮겨지게 해요.',
        en: 'Move the label `disk=ssd` to another node, so that `cache` moves too.',
      },
      checks: [conv('cache', 1), evicted('cache'), moved('cache')],
      hint: {
        ko: '`docker node update`의 `--label-rm`으로 라벨을 지울 수 있어요.',
        en: '`docker node update --label-rm` removes a label.',
      },
      solution: [
        'docker node update --label-rm disk {node:cache}',
        'docker node update --label-add disk=ssd {other:cache}',
        'docker service ps cache',
      ],
      alternatives: [
        ['docker node update --label-add disk=ssd {other:cache}', 'docker node update --label-rm disk {node:cache}'],
        [
          'docker node update --label-add disk=hdd {node:cache}',
          'docker node update --label-add disk=ssd swarm-manager',
        ],
      ],
      nearMisses: [
        {
          actions: ['docker node update --label-add disk=ssd {other:cache}'],
          unmet: 'evicted(cache)',
          message: {
            ko: 'cache가 있던 노드가 아직 제약 조건에 맞아요.',
            en: 'The node that cache was on still meets its constraints.',
          },
        },
        {
          actions: [
            'docker node update --label-add disk=ssd {other:cache}',
            'docker node update --availability drain {node:cache}',
          ],
          unmet: 'evicted(cache)',
        },
        {
          actions: ['docker node update --label-rm disk {node:cache}', 'sleep 8', 'docker service ps --no-trunc cache'],
          unmet: 'conv(cache,1)',
          message: { ko: 'cache: 1개 중 0개가 실행 중이에요.', en: 'Running tasks of cache: 0 of 1.' },
          diagnosis: 'constraints-unmet',
        },
      ],
      expects: [
        {
          run: 'docker service ps --no-trunc cache',
          stdout: '"assigned node no longer meets constraints"',
        },
      ],
      predictions: predictions['label-moves'],
      outputs: {
        moved: {
          columns: ['NAME', 'NODE', 'CURRENT STATE'],
          run: `docker service ps --no-trunc --format 'table {{.Name}}\\t{{.Node}}\\t{{.CurrentState}}\\t{{.Error}}' cache`,
          mark: /no longer meets/,
        },
      },
    },
    {
      id: 'spread',
      title: { ko: '랙마다 고르게 나눠요', en: 'Spread over racks' },
      goal: {
        ko: '`wide`의 태스크 6개를 두 랙에 3개씩 배치해요.',
        en: 'Place six tasks of `wide` evenly in two racks.',
      },
      setup: [
        'docker node update --label-add rack=r1 swarm-manager',
        'docker node update --label-add rack=r1 swarm-worker1',
        'docker node update --label-add rack=r2 swarm-worker2',
      ],
      checks: [
        conv('wide', 6),
        on('wide', 'swarm-worker2', '=', 3),
        spec('wide', 'placement.spread', '=', 'node.labels.rack'),
      ],
      hint: {
        ko: '`docker service create --help`에서 `placement-pref`를 찾아보세요.',
        en: 'Look for `placement-pref` in `docker service create --help`.',
      },
      solution: [
        'docker service create --name wide --replicas 6 --placement-pref spread=node.labels.rack nginx',
        'docker service ps wide',
      ],
      alternatives: [
        ['docker service create -d --name wide --replicas 6 --placement-pref=spread=node.labels.rack nginx:1.25'],
        [
          'docker service create -d --name wide --replicas 2 --placement-pref spread=node.labels.rack nginx',
          'sleep 3',
          'docker service scale -d wide=6',
        ],
      ],
      nearMisses: [
        {
          actions: [
            'docker node update --availability drain swarm-manager',
            'docker service create -d --name wide --replicas 6 nginx',
          ],
          unmet: 'spec(wide,placement.spread=node.labels.rack)',
        },
        {
          actions: ['docker service create -d --name wide --replicas 6 nginx'],
          unmet: 'on(wide,swarm-worker2)=3',
          message: {
            ko: 'wide의 태스크 배치가 swarm-manager 2 / swarm-worker1 2 / swarm-worker2 2예요.',
            en: 'Tasks of wide per node: swarm-manager 2 / swarm-worker1 2 / swarm-worker2 2.',
          },
        },
        {
          actions: ['docker service create -d --name wide --replicas 6 --constraint node.labels.rack==r2 nginx'],
          unmet: 'on(wide,swarm-worker2)=3',
          message: {
            ko: 'wide의 태스크 배치가 swarm-manager 0 / swarm-worker1 0 / swarm-worker2 6이에요.',
            en: 'Tasks of wide per node: swarm-manager 0 / swarm-worker1 0 / swarm-worker2 6.',
          },
        },
      ],
      expects: [
        {
          run: `docker service ps --format '{{.Node}}' wide | sort | uniq -c | sed 's/^ *//'`,
          stdout: '3 swarm-worker2\n',
        },
      ],
      predictions: predictions.spread,
      outputs: { racks: { run: 'docker service ps wide', mark: /swarm-worker2/ } },
    },
    {
      id: 'max',
      title: { ko: '노드당 태스크를 하나로 제한해요', en: 'Limit tasks to one per node' },
      goal: {
        ko: '노드당 하나로 제한한 `one`을 4개 만들고, 모두 실행되게 고쳐요.',
        en: 'Run four tasks of `one`, at most one per node; then fix it.',
      },
      checks: [
        seen(oneTaskPending, { ko: 'one이 4개 중 3개만 실행 중인 것', en: 'one with three of four tasks running' }),
        spec('one', 'placement.maxPerNode', '>=', 1),
        conv('one'),
      ],
      hint: {
        ko: '`docker service ls`의 REPLICAS 열 끝에 제한이 나와요. 노드는 3대예요.',
        en: 'REPLICAS in `docker service ls` ends with the limit. There are three nodes.',
      },
      solution: [
        'docker service create -d --name one --replicas 4 --replicas-max-per-node 1 nginx',
        { until: oneTaskPending },
        'docker service ls',
        'docker service scale one=3',
      ],
      alternatives: [
        [
          'docker service create -d --name one --replicas 4 --replicas-max-per-node 1 nginx',
          { until: oneTaskPending },
          'docker service update -d --replicas-max-per-node 2 one',
        ],
        [
          'docker service create -d --name one --replicas 4 --replicas-max-per-node=1 nginx',
          'sleep 10',
          'docker service update -d --replicas 2 one',
        ],
      ],
      nearMisses: [
        {
          actions: [
            'docker service create -d --name one --replicas 4 --replicas-max-per-node 1 nginx',
            'sleep 5',
            'docker service ps --no-trunc one',
          ],
          unmet: 'conv(one)',
          message: { ko: 'one: 4개 중 3개가 실행 중이에요.', en: 'Running tasks of one: 3 of 4.' },
          diagnosis: 'node-limit',
        },
        {
          actions: ['docker service create -d --name one --replicas 3 --replicas-max-per-node 1 nginx'],
          unmet: 'seen(pending(one)&running(one)=3)',
          message: {
            ko: '아직 확인하지 못했어요: one이 4개 중 3개만 실행 중인 것.',
            en: 'Not seen yet: one with three of four tasks running.',
          },
        },
      ],
      expects: [
        {
          at: 'start',
          run: 'docker service create -d -q --name one --replicas 4 --replicas-max-per-node 1 nginx; sleep 5; docker service ls',
          stdout: '3/4 (max 1 per node)',
        },
      ],
      predictions: predictions.max,
      outputs: {
        short: {
          at: 'start',
          run: 'docker service create -d -q --name one --replicas 4 --replicas-max-per-node 1 nginx > /dev/null; sleep 5; docker service ls',
          keep: /NAME|one/,
          mark: /max 1 per node/,
        },
      },
    },
    {
      id: 'reserve',
      title: { ko: '메모리 예약을 줄여요', en: 'Reserve less memory' },
      goal: {
        ko: '`mem`의 메모리 예약을 줄이고 제한도 설정해 실행해요.',
        en: 'Reserve less memory for `mem`, set a limit, and get it running.',
      },
      setup: ['docker service create -d --name mem --reserve-memory 900G nginx', { until: pending('mem') }],
      checks: [conv('mem', 1), spec('mem', 'limits.memory', '>', 0)],
      hint: {
        ko: '`docker service ps --no-trunc mem`의 괄호 안에 이유가 나와요.',
        en: 'The reason is in the parentheses in `docker service ps --no-trunc mem`.',
      },
      solution: [
        'docker service ps --no-trunc mem',
        'docker service update --reserve-memory 64M --limit-memory 128M mem',
      ],
      alternatives: [
        ['docker service update -d --reserve-memory 0 --limit-memory 64M mem'],
        ['docker service rm mem', 'docker service create -d --name mem --reserve-memory 32M --limit-memory 64M nginx'],
      ],
      nearMisses: [
        {
          actions: ['docker service update -d --reserve-memory 64M mem'],
          unmet: 'spec(mem,limits.memory>0)',
          message: { ko: 'mem에 메모리 제한이 없어요.', en: 'mem has no memory limit.' },
        },
        {
          actions: ['docker service ps --no-trunc mem'],
          unmet: 'conv(mem,1)',
          message: { ko: 'mem: 1개 중 0개가 실행 중이에요.', en: 'Running tasks of mem: 0 of 1.' },
          diagnosis: 'resources-short',
        },
      ],
      expects: [
        {
          at: 'start',
          run: 'sleep 3; docker service ps --no-trunc mem',
          stdout: '"no suitable node (insufficient resources on 3 nodes)"',
        },
        { run: `docker service ls -f name=mem --format '{{.Replicas}}'`, stdout: '1/1\n' },
      ],
      predictions: predictions.reserve,
      outputs: {
        short: {
          columns: ['ERROR'],
          at: 'start',
          run: `sleep 3; docker service ps --no-trunc --format 'table {{.Name}}\\t{{.CurrentState}}\\t{{.Error}}' mem`,
          mark: /insufficient resources/,
        },
      },
    },
    {
      id: 'on-your-own',
      own: true,
      title: { ko: '랙 하나에만 배치해요', en: 'Use one rack only' },
      goal: {
        ko: '`report` 4개를 `rack=r1`인 노드에서만 실행해요.',
        en: 'Run four tasks of `report`, only on nodes with `rack=r1`.',
      },
      checks: [conv('report', 4), only('report', 'node.labels.rack==r1')],
      hint: {
        ko: '고르게 나누는 옵션과 노드를 제한하는 옵션은 달라요.',
        en: 'The flag that spreads tasks is not the one that limits them to some nodes.',
      },
      solution: ['docker service create --name report --replicas 4 --constraint node.labels.rack==r1 nginx'],
      alternatives: [
        ['docker service create --name report --replicas 4 --constraint node.labels.rack!=r2 nginx'],
        ['docker service create --name report --replicas 4 --constraint node.hostname!=swarm-worker2 nginx'],
      ],
      nearMisses: [
        {
          actions: ['docker service create --name report --replicas 4 --placement-pref spread=node.labels.rack nginx'],
          unmet: 'only(report,node.labels.rack==r1)',
          message: {
            ko: 'report는 swarm-worker2에도 배치될 수 있어요.',
            en: 'report could also be placed on swarm-worker2.',
          },
        },
        {
          actions: [
            'docker node update --availability drain swarm-worker2',
            'docker service create --name report --replicas 4 nginx',
          ],
          unmet: 'only(report,node.labels.rack==r1)',
        },
      ],
    },
  ],
});
