import {
  ask,
  changed,
  confirmed,
  defineLesson,
  ready,
  role,
  type Question,
  type Text,
} from '../../src/lessons/index.ts';

const join = 'docker swarm join --token {worker-token} 192.168.99.101:2377';
const joinAsManager = 'docker swarm join --token {manager-token} 192.168.99.101:2377';

const columns: Readonly<Record<string, Text>> = {
  status: { ko: 'STATUS', en: 'STATUS' },
  availability: { ko: 'AVAILABILITY', en: 'AVAILABILITY' },
  manager: { ko: 'MANAGER STATUS', en: 'MANAGER STATUS' },
};

const powerQuestion: Question = {
  question: {
    ko: '`swarm-worker1`의 전원이 나가면 어느 열이 바뀔까요?',
    en: 'Which column changes when `swarm-worker1` loses power?',
  },
  options: columns,
  answer: 'status',
  reason: {
    ko: '하트비트가 끊기면 매니저가 STATUS를 Down으로 바꿔요.',
    en: 'When heartbeats stop, the manager changes STATUS to Down.',
  },
};

const drainQuestion: Question = {
  question: {
    ko: '`swarm-worker1`을 드레인하면 어느 열이 바뀔까요?',
    en: 'Which column changes when you drain `swarm-worker1`?',
  },
  options: columns,
  answer: 'availability',
  reason: {
    ko: 'AVAILABILITY는 노드가 태스크를 받을지 관리자가 정하는 값이에요.',
    en: 'AVAILABILITY is set by an administrator and says whether the node gets tasks.',
  },
};

const promoteQuestion: Question = {
  question: {
    ko: '`swarm-worker1`을 매니저로 승격하면 어느 열이 바뀔까요?',
    en: 'Which column changes when you promote `swarm-worker1`?',
  },
  options: columns,
  answer: 'manager',
  reason: {
    ko: '워커의 MANAGER STATUS는 비어 있고, 매니저가 되면 채워져요.',
    en: 'MANAGER STATUS is empty for a worker and filled in for a manager.',
  },
};

export default defineLesson({
  id: 'first-swarm',
  number: 1,
  title: { ko: '첫 스웜 만들기', en: 'Your first swarm' },
  minutes: 10,
  start: 'T3',
  steps: [
    {
      id: 'init',
      title: { ko: '매니저에서 스웜을 시작해요', en: 'Start a swarm on the manager' },
      goal: {
        ko: '`swarm-manager`를 새 스웜의 매니저로 만들어요.',
        en: 'Make `swarm-manager` the manager of a new swarm.',
      },
      checks: [role('swarm-manager', 'manager')],
      hint: {
        ko: '출력에 나온 join 명령은 이 호스트가 아니라 다른 호스트에서 실행하는 거예요.',
        en: 'The join command in the output is meant for the other hosts, not for this one.',
      },
      solution: ['docker swarm init --advertise-addr 192.168.99.101'],
      alternatives: [
        ['docker swarm init'],
        ['docker swarm init --advertise-addr 192.168.99.101:2377'],
        ['docker swarm init --listen-addr 192.168.99.101:2377 --advertise-addr 192.168.99.101'],
      ],
      nearMisses: [
        {
          actions: [{ host: 'swarm-worker1', line: 'docker swarm init --advertise-addr 192.168.99.102' }],
          unmet: 'role(swarm-manager,manager)',
          message: {
            ko: 'swarm-manager가 아직 스웜의 매니저가 아니에요.',
            en: 'swarm-manager is not a manager of the swarm yet.',
          },
        },
        { actions: ['docker node ls'], unmet: 'role(swarm-manager,manager)', diagnosis: 'no-swarm' },
      ],
      expects: [
        {
          at: 'start',
          run: 'docker node ls',
          stderr: 'This node is not a swarm manager. Use "docker swarm init"',
          exit: 1,
        },
        {
          run: 'docker swarm init --advertise-addr 192.168.99.101',
          stderr: 'This node is already part of a swarm.',
          exit: 1,
        },
        {
          at: 'start',
          run: `docker swarm init --advertise-addr 192.168.99.101 >/dev/null; sleep 30; docker node ls -q | wc -l`,
          stdout: '1\n',
        },
      ],
      predictions: {
        others: {
          question: {
            ko: '매니저에서 스웜을 시작하면 같은 네트워크의 다른 두 호스트는 어떻게 될까요?',
            en: 'The manager starts a swarm. What happens to the two other hosts on the same network?',
          },
          options: {
            found: { ko: '매니저가 찾아서 자동으로 참가시켜요', en: 'The manager finds them and adds them' },
            asked: {
              ko: '매니저가 참가를 요청하고 승인을 기다려요',
              en: 'They appear in the list and wait for approval',
            },
            apart: { ko: '그대로 있어요', en: 'Nothing' },
          },
          answer: 'apart',
          reason: {
            ko: '호스트는 그 호스트에서 참가 명령을 실행해야만 스웜에 들어와요.',
            en: 'A host only joins a swarm when you run the join command on that host.',
          },
        },
      },
      outputs: {
        initialized: {
          at: 'start',
          run: 'docker swarm init --advertise-addr 192.168.99.101',
          keep: /initialized|join --token/,
          mark: /join --token/,
        },
      },
    },
    {
      id: 'join-one',
      title: { ko: '워커를 추가해요', en: 'Add a worker' },
      goal: { ko: '`swarm-worker1`을 스웜에 참가시켜요.', en: 'Join `swarm-worker1` to the swarm.' },
      checks: [role('swarm-worker1', 'worker'), ready(2)],
      hint: {
        ko: '참가 명령을 다시 보려면 매니저에서 `docker swarm join-token worker`를 실행하세요.',
        en: 'To see the join command again, run `docker swarm join-token worker` on the manager.',
      },
      solution: ['docker swarm join-token worker', { host: 'swarm-worker1', line: join }],
      alternatives: [
        [{ host: 'swarm-worker1', line: `${join} --advertise-addr 192.168.99.102` }],
        [{ host: 'swarm-worker1', line: joinAsManager }, 'docker node demote swarm-worker1'],
      ],
      nearMisses: [
        {
          actions: [join],
          unmet: 'ready=2',
          message: { ko: 'Ready 노드가 1대예요. 2대가 필요해요.', en: 'Ready nodes: 1 of 2.' },
        },
        {
          actions: [{ host: 'swarm-worker1', line: joinAsManager }],
          unmet: 'role(swarm-worker1,worker)',
          message: {
            ko: 'swarm-worker1이 아직 스웜의 워커가 아니에요.',
            en: 'swarm-worker1 is not a worker of the swarm yet.',
          },
        },
        {
          actions: [{ host: 'swarm-worker1', line: 'docker swarm join --token SWMTKN-1-lost 192.168.99.101:2377' }],
          unmet: 'ready=2',
        },
      ],
      expects: [
        {
          at: 'start',
          run: { host: 'swarm-worker1', line: join },
          stdout: 'This node joined a swarm as a worker.\n',
        },
        {
          at: 'start',
          run: { host: 'swarm-worker1', line: joinAsManager },
          stdout: 'This node joined a swarm as a manager.\n',
        },
      ],
      predictions: {
        'why-worker': {
          question: {
            ko: '이 호스트가 매니저가 아니라 워커로 참가하는 까닭은 무엇일까요?',
            en: 'Why does this host join as a worker, and not as a manager?',
          },
          options: {
            name: { ko: '호스트 이름에 worker가 있어서', en: 'Its name contains worker' },
            second: { ko: '매니저가 이미 있어서', en: 'The swarm has a manager already' },
            token: { ko: '워커 토큰으로 참가해서', en: 'It joins with the worker token' },
          },
          answer: 'token',
          reason: {
            ko: '역할은 토큰이 정하니, 매니저 토큰으로 참가하면 매니저가 돼요.',
            en: 'The token decides the role: with the manager token, it would join as a manager.',
          },
        },
      },
      outputs: { joined: { at: 'start', run: { host: 'swarm-worker1', line: join } } },
    },
    {
      id: 'join-two',
      title: { ko: '나머지 호스트도 추가하고 확인해요', en: 'Add the last host and check' },
      goal: {
        ko: '`swarm-worker2`도 참가시켜 노드를 3대로 만들어요.',
        en: 'Join `swarm-worker2` too, so that the swarm has three nodes.',
      },
      checks: [ready(3)],
      hint: {
        ko: '`docker node ls`에 `swarm-worker2`가 보이나요? 이 명령은 매니저에서 실행해요.',
        en: 'Is `swarm-worker2` in the output of `docker node ls`? Run it on the manager.',
      },
      solution: [{ host: 'swarm-worker2', line: join }, 'docker node ls'],
      alternatives: [
        [{ host: 'swarm-worker2', line: joinAsManager }],
        [{ host: 'swarm-worker2', line: `${join} --availability drain` }],
      ],
      nearMisses: [
        {
          actions: [{ host: 'swarm-worker2', line: 'docker node ls' }],
          unmet: 'ready=3',
          diagnosis: 'no-swarm',
          message: { ko: 'Ready 노드가 2대예요. 3대가 필요해요.', en: 'Ready nodes: 2 of 3.' },
        },
        { actions: [{ host: 'swarm-worker1', line: 'docker node ls' }], unmet: 'ready=3', diagnosis: 'on-a-worker' },
      ],
      expects: [
        {
          run: { host: 'swarm-worker2', line: 'docker node ls' },
          stderr: "This node is not a swarm manager. Worker nodes can't be used to view or modify cluster state.",
          exit: 1,
        },
        {
          run: `docker node ls --format '{{.Hostname}} {{.Status}} {{.Availability}} {{.ManagerStatus}}'`,
          stdout: 'swarm-manager Ready Active Leader\nswarm-worker1 Ready Active \nswarm-worker2 Ready Active \n',
        },
      ],
      predictions: {
        'on-a-worker': {
          question: {
            ko: '워커에서도 `docker node ls`를 실행할 수 있을까요?',
            en: 'Does `docker node ls` work on a worker too?',
          },
          options: {
            yes: { ko: '네, 같은 목록이 나와요', en: 'Yes, it prints the same list' },
            own: { ko: '자기 노드 한 줄만 나와요', en: 'Yes, but it lists only itself' },
            no: { ko: '아니요, 오류가 나요', en: 'No, it prints an error' },
          },
          answer: 'no',
          reason: {
            ko: '스웜 전체의 상태는 매니저만 알고, 워커는 자기가 실행할 태스크만 알아요.',
            en: 'Only managers know the state of the swarm; a worker only knows the tasks it runs.',
          },
        },
      },
      outputs: {
        listed: { columns: ['ID', 'HOSTNAME', 'STATUS', 'MANAGER STATUS'], run: 'docker node ls', mark: /Leader/ },
      },
    },
    {
      id: 'three-columns',
      title: { ko: '세 가지 상태를 구분해요', en: 'Tell the three columns apart' },
      goal: {
        ko: '어떤 일이 생기면 어느 열이 바뀌는지 답해 보세요.',
        en: 'Work out which event changes which column.',
      },
      checks: [ask('power', powerQuestion), ask('drain', drainQuestion), ask('promote', promoteQuestion)],
      hint: {
        ko: '`docker node ls`의 세 열은 각각 노드의 연결 상태, 관리자가 정한 값, 매니저의 상태예요.',
        en: 'In `docker node ls`, one column is about the connection, one is set by you, and one is about managers.',
      },
      solution: ['docker node ls', 'docker info'],
      alternatives: [['docker node inspect --pretty swarm-worker1'], ['docker node ls --format json']],
      nearMisses: [
        {
          actions: ['docker node update --availability drain swarm-worker1', 'docker node ls'],
          unmet: 'ask(power)',
          message: { ko: '아직 답하지 않았어요.', en: 'Not answered yet.' },
        },
        { actions: ['docker node ls'], unmet: 'ask(promote)' },
      ],
      expects: [
        { run: `docker info --format '{{.Swarm.Nodes}} {{.Swarm.Managers}}'`, stdout: '3 1\n' },
        {
          run: `docker node update --availability drain swarm-worker1 && docker node ls --format '{{.Hostname}} {{.Status}} {{.Availability}}'`,
          stdout: 'swarm-worker1 Ready Drain\n',
        },
        {
          run: `docker node promote swarm-worker1 && sleep 5 && docker node ls --format '{{.Hostname}} {{.ManagerStatus}}'`,
          stdout: 'swarm-worker1 Reachable\n',
        },
      ],
      predictions: {
        'who-works': {
          question: {
            ko: '이 스웜에서 태스크를 실행할 수 있는 노드는 어느 것일까요?',
            en: 'Which nodes of this swarm can run tasks?',
          },
          options: {
            workers: { ko: '워커 2대만', en: 'Only the two workers' },
            none: { ko: '아직 없어요. 먼저 활성화해야 해요', en: 'None, until you activate them' },
            all: { ko: '매니저까지 3대 모두', en: 'All three, the manager too' },
          },
          answer: 'all',
          reason: {
            ko: 'AVAILABILITY가 Active인 노드는 매니저도 태스크를 받아요.',
            en: 'A node whose AVAILABILITY is Active gets tasks, and that includes managers.',
          },
        },
      },
      outputs: { about: { run: 'docker info', keep: /Swarm:|Is Manager|Managers:|Nodes:/, mark: /Nodes:/ } },
    },
    {
      id: 'rotate',
      title: { ko: '유출된 토큰을 교체해요', en: 'Replace a leaked token' },
      goal: {
        ko: '노드 3대는 그대로 두고 워커 참가 토큰만 교체해요.',
        en: 'Replace the worker join token without losing a node.',
      },
      checks: [changed('workerToken'), confirmed(ready(3))],
      hint: {
        ko: '`docker swarm join-token --help`에서 토큰을 교체하는 옵션을 찾아보세요.',
        en: 'Which option in `docker swarm join-token --help` replaces a token?',
      },
      solution: ['docker swarm join-token --rotate worker', 'docker node ls'],
      alternatives: [['docker swarm join-token -q --rotate worker'], ['docker swarm ca --rotate -d -q']],
      nearMisses: [
        {
          actions: ['docker swarm join-token --rotate manager'],
          unmet: 'changed(workerToken)',
          message: {
            ko: '워커 참가 토큰이 아직 그대로예요.',
            en: 'The worker join token has not changed yet.',
          },
        },
        {
          actions: [
            { host: 'swarm-worker2', line: 'docker swarm leave' },
            'docker swarm join-token --rotate worker',
            'sleep 20',
          ],
          unmet: 'ready=3',
          message: { ko: 'Ready 노드가 2대예요. 3대가 필요해요.', en: 'Ready nodes: 2 of 3.' },
        },
      ],
      expects: [
        {
          at: 'start',
          run: 'docker swarm join-token --rotate worker',
          stdout: 'Successfully rotated worker join token.\n',
        },
        {
          run: {
            host: 'swarm-worker2',
            line: `docker swarm leave; docker swarm join --token $(echo {worker-token} | sed 's/-[^-]*$/-0000000000000000000000000/') 192.168.99.101:2377`,
          },
          stderr: 'A valid join token is necessary to join this cluster',
          exit: 1,
        },
      ],
      predictions: {
        members: {
          question: {
            ko: '토큰을 교체하면 이미 참가한 워커는 어떻게 될까요?',
            en: 'What happens to the workers that joined with the old token?',
          },
          options: {
            out: { ko: '스웜에서 제외돼요', en: 'They are removed from the swarm' },
            rejoin: { ko: '새 토큰으로 다시 참가해야 해요', en: 'They have to join again' },
            stay: { ko: '그대로 있어요', en: 'They stay' },
          },
          answer: 'stay',
          reason: {
            ko: '토큰은 참가할 때만 쓰고, 이미 참가한 노드는 인증서로 인증해요.',
            en: 'The token is only needed to join; after that, nodes authenticate with certificates.',
          },
        },
      },
      outputs: {
        rotated: {
          at: 'start',
          run: 'docker swarm join-token --rotate worker',
          keep: /rotated|join --token/,
          mark: /rotated/,
        },
      },
    },
    {
      id: 'on-your-own',
      own: true,
      title: { ko: '나간 호스트를 다시 참가시켜요', en: 'Bring a host back' },
      goal: { ko: '`swarm-worker2`를 다시 스웜에 참가시켜요.', en: 'Join `swarm-worker2` to the swarm again.' },
      setup: [{ host: 'swarm-worker2', line: 'docker swarm leave' }, { until: ready(2) }],
      checks: [ready(3)],
      hint: {
        ko: '지금 쓸 수 있는 토큰은 매니저가 알려 줘요.',
        en: 'A manager tells you the token that is valid now.',
      },
      solution: [
        'docker swarm join-token worker',
        { host: 'swarm-worker2', line: 'docker swarm join --token {worker-token} 192.168.99.101:2377' },
      ],
      alternatives: [
        [{ host: 'swarm-worker2', line: 'docker swarm join --token {manager-token} 192.168.99.101:2377' }],
      ],
      nearMisses: [
        { actions: ['docker node update --availability active swarm-worker2'], unmet: 'ready=3' },
        { actions: ['docker swarm join --token {worker-token} 192.168.99.101:2377'], unmet: 'ready=3' },
      ],
    },
  ],
});
