import {
  ask,
  by,
  conv,
  defineLesson,
  has,
  img,
  never,
  released,
  running,
  spec,
  upd,
  type Question,
} from '../../src/lessons/index.ts';

const seconds = 1e9;
/** Sends requests for half a minute, in the background. */
const requestsInBackground = 'for i in $(seq 60); do curl -sS -m 2 localhost:8080; sleep 0.5; done &';
const createMyweb3 = 'docker service create --replicas 4 --name myweb3';

const stateKeeper: Question = {
  question: {
    ko: '태스크를 교체하지 않은 변경은 어느 쪽인가요?',
    en: "Which change didn't replace the task?",
  },
  options: {
    label: { ko: '서비스 라벨', en: 'The service label' },
    env: { ko: '환경 변수', en: 'The environment variable' },
    both: { ko: '둘 다', en: 'Both' },
    neither: { ko: '둘 다 교체됐어요', en: 'Neither' },
  },
  answer: 'label',
  reason: {
    ko: '서비스 라벨은 서비스에만 저장되지만, 환경 변수는 컨테이너에 들어 있어요.',
    en: 'A service label is stored with the service only, but an environment variable is part of the container.',
  },
};

export default defineLesson({
  id: 'rolling-updates',
  number: 7,
  title: { ko: '롤링 업데이트', en: 'Rolling updates' },
  minutes: 15,
  start: 'S3',
  steps: [
    {
      id: 'before',
      title: { ko: 'nginx 1.10을 실행해요', en: 'Start nginx 1.10' },
      goal: {
        ko: '`nginx:1.10`으로 `myweb2`의 태스크 3개를 실행해요.',
        en: 'Run three tasks of `nginx:1.10` as `myweb2`.',
      },
      checks: [conv('myweb2', 3), img('myweb2', 'nginx:1.10')],
      hint: {
        ko: '버전은 이미지 이름 뒤에 `:태그`로 붙여요.',
        en: 'Add the version to the image name as `:tag`.',
      },
      solution: ['docker service create --name myweb2 --replicas 3 nginx:1.10'],
      alternatives: [
        ['docker service create -d --name myweb2 nginx:1.10', 'docker service scale myweb2=3'],
        [
          'docker service create -d --name myweb2 --replicas 3 nginx',
          'docker service update -d --image nginx:1.10 myweb2',
        ],
      ],
      nearMisses: [
        {
          actions: ['docker service create --name myweb2 nginx:1.10'],
          unmet: 'conv(myweb2,3)',
          message: {
            ko: 'myweb2의 태스크 수가 1개로 설정돼 있어요. 3개여야 해요.',
            en: 'The number of tasks of myweb2 is set to 1; it should be 3.',
          },
        },
        {
          actions: ['docker service create --name myweb2 --replicas 3 nginx'],
          unmet: 'img(myweb2,nginx:1.10)',
          message: {
            ko: 'myweb2의 태스크 3개가 아직 nginx:latest 이미지를 써요.',
            en: 'Tasks of myweb2 still on nginx:latest: 3.',
          },
        },
      ],
      expects: [
        {
          run: `docker service inspect -f '{{.Spec.TaskTemplate.ContainerSpec.Image}}' myweb2`,
          stdout: 'nginx:1.10@sha256:',
        },
      ],
      predictions: {
        'pushed-again': {
          question: {
            ko: '나중에 누가 `nginx:1.10` 태그로 다른 이미지를 푸시하면 `myweb2`는 어떻게 될까요?',
            en: 'Later, somebody pushes another image as `nginx:1.10`. What will `myweb2` run?',
          },
          options: {
            soon: { ko: '곧 새 이미지로 업데이트돼요', en: 'The new image, after an automatic update' },
            later: {
              ko: '태스크가 죽을 때마다 새 이미지로 바뀌어요',
              en: 'The new image in every task that replaces a dead one',
            },
            same: { ko: '계속 지금 이미지를 써요', en: 'The same image as now' },
          },
          answer: 'same',
          reason: {
            ko: '서비스는 태그와 함께 그때의 다이제스트(`sha256`)를 저장해요.',
            en: 'With the tag, the service stores the digest (`sha256`) that it stood for.',
          },
        },
      },
      outputs: {
        created: { run: 'docker service inspect --pretty myweb2', keep: /Image:/, mark: /sha256/ },
      },
    },
    {
      id: 'update',
      title: { ko: 'nginx 1.11로 업데이트해요', en: 'Update to nginx 1.11' },
      goal: { ko: '`myweb2`를 `nginx:1.11`로 업데이트해요.', en: 'Update `myweb2` to `nginx:1.11`.' },
      checks: [img('myweb2', 'nginx:1.11'), upd('myweb2', 'completed')],
      hint: {
        ko: '`docker service update --help`에서 이미지를 바꾸는 옵션을 찾아보세요.',
        en: 'Look for the option that changes the image in `docker service update --help`.',
      },
      solution: ['docker service update --image nginx:1.11 myweb2', 'docker service ps myweb2'],
      alternatives: [
        ['docker service update -d --image nginx:1.11 myweb2'],
        ['docker service update -d --update-parallelism 3 --image nginx:1.11 myweb2'],
      ],
      nearMisses: [
        {
          actions: [
            'docker service rm myweb2',
            'docker service create --name myweb2 --replicas 3 nginx:1.11',
            'docker service ps myweb2',
          ],
          unmet: 'upd(myweb2,completed)',
          message: { ko: 'myweb2를 아직 업데이트하지 않았어요.', en: 'myweb2 has not been updated yet.' },
        },
        {
          actions: ['docker service update --force myweb2'],
          unmet: 'img(myweb2,nginx:1.11)',
          message: {
            ko: 'myweb2의 태스크 3개가 아직 nginx:1.10 이미지를 써요.',
            en: 'Tasks of myweb2 still on nginx:1.10: 3.',
          },
        },
      ],
      expects: [
        { run: `docker service ps myweb2 | grep -c '\\\\_ myweb2\\.[123]   nginx:1.10.*Shutdown'`, stdout: '3\n' },
        {
          run: `docker ps -a -f name=myweb2 --format '{{.Image}} {{.State}}'`,
          stdout: 'nginx:1.11 running\nnginx:1.10 exited\n',
        },
      ],
      predictions: {
        'in-place': {
          question: {
            ko: '이미지를 바꾸면 실행 중이던 컨테이너는 어떻게 될까요?',
            en: 'What happens to the running containers when you change the image?',
          },
          options: {
            changed: { ko: '컨테이너 안의 파일만 바뀌어요', en: 'Only the files inside them change' },
            restarted: { ko: '같은 컨테이너가 다시 시작돼요', en: 'The same containers restart' },
            replaced: { ko: '새 태스크로 교체돼요', en: 'New tasks replace them' },
          },
          answer: 'replaced',
          reason: {
            ko: '한번 만든 태스크는 바꿀 수 없어서, 슬롯마다 이전 태스크를 중지하고 새 태스크를 만들어요.',
            en: "A task can't be changed once it exists, so in each slot the old one is stopped and a new one is created.",
          },
        },
      },
      outputs: {
        slots: { columns: ['NAME', 'IMAGE', 'CURRENT STATE'], run: 'docker service ps myweb2', mark: /\\_/ },
      },
    },
    {
      id: 'policy',
      title: { ko: '업데이트 정책을 정해요', en: 'Set a policy' },
      goal: {
        ko: '한 번에 2개씩, 10초 간격으로 업데이트되는 `myweb3`을 4개 실행해요.',
        en: 'Run four tasks of `myweb3`, updated two at a time, 10 s apart.',
      },
      checks: [
        spec('myweb3', 'update.delay', '=', 10 * seconds),
        spec('myweb3', 'update.parallelism', '=', 2),
        conv('myweb3', 4),
      ],
      hint: {
        ko: '`nginx:1.10`은 공백 없이 붙여 쓰세요.',
        en: 'Write `nginx:1.10` without a space.',
      },
      solution: [
        `${createMyweb3} --update-delay 10s --update-parallelism 2 nginx:1.10`,
        'docker service inspect --pretty myweb3',
      ],
      alternatives: [
        [`${createMyweb3} -d nginx:1.10`, 'docker service update -d --update-delay 10s --update-parallelism 2 myweb3'],
        [`${createMyweb3} --update-delay=10000ms --update-parallelism=2 nginx:1.10`],
      ],
      nearMisses: [
        {
          actions: [`${createMyweb3} --update-delay 10s --update-parallelism 2 nginx: 1.10`],
          unmet: 'conv(myweb3,4)',
          message: { ko: '서비스 myweb3이 없어요.', en: 'Service myweb3 does not exist.' },
        },
        {
          actions: [`${createMyweb3} --update-parallelism 2 nginx:1.10`],
          unmet: 'spec(myweb3,update.delay=10s)',
          message: { ko: 'myweb3의 업데이트 간격이 0s예요.', en: 'The update delay of myweb3 is 0s.' },
        },
        {
          actions: [`${createMyweb3} --rollback-delay 10s --rollback-parallelism 2 nginx:1.10`],
          unmet: 'spec(myweb3,update.parallelism=2)',
          message: { ko: 'myweb3의 동시 업데이트 수가 1이에요.', en: 'The update parallelism of myweb3 is 1.' },
        },
      ],
      expects: [
        {
          at: 'start',
          run: `${createMyweb3} --update-delay 10s --update-parallelism 2 nginx: 1.10`,
          stderr: 'ContainerSpec: "nginx:" is not a valid repository/tag',
          exit: 1,
        },
        {
          run: 'docker service update -q --update-delay 5s myweb3; docker service ps -q myweb3 | wc -l',
          stdout: 'myweb3\n4\n',
        },
        {
          at: 'start',
          run: `${createMyweb3} -d --update-delay 10s --update-parallelism 2 nginx:1.10 >/dev/null; sleep 5; docker service ls -f name=myweb3 --format '{{.Replicas}}'`,
          stdout: '4/4\n',
        },
      ],
      predictions: {
        'first-start': {
          question: {
            ko: '이 명령으로 서비스를 처음 만들 때 태스크 4개는 어떻게 시작할까요?',
            en: 'How will the four tasks start when this command creates the service?',
          },
          options: {
            paced: { ko: '2개씩, 10초 간격으로', en: 'Two at a time, 10 seconds apart' },
            probe: { ko: '하나를 시험해 본 뒤에 나머지가', en: 'One as a test, then the others' },
            together: { ko: '4개가 한꺼번에', en: 'All four at once' },
          },
          answer: 'together',
          reason: {
            ko: '업데이트 정책은 이미 있는 태스크를 교체할 때만 써요.',
            en: 'The update policy only applies when existing tasks are replaced.',
          },
        },
      },
      outputs: {
        policy: {
          run: 'docker service inspect --pretty myweb3',
          keep: /UpdateConfig|Parallelism:\t2|Delay|On failure|Update order/,
          mark: /Parallelism|Delay/,
        },
      },
    },
    {
      id: 'timed',
      title: { ko: '업데이트 시간을 재요', en: 'Time the update' },
      goal: {
        ko: '`myweb3`을 `nginx:1.11`로 업데이트하고 완료될 때까지 기다려요.',
        en: 'Update `myweb3` to `nginx:1.11` and wait until it is completed.',
      },
      checks: [img('myweb3', 'nginx:1.11'), upd('myweb3', 'completed')],
      hint: {
        ko: '명령이 끝난 뒤에도 업데이트는 계속돼요. `docker service inspect --pretty myweb3`에서 State를 확인하세요.',
        en: 'The update goes on after the command ends. Check State in `docker service inspect --pretty myweb3`.',
      },
      solution: [
        'docker service update --image nginx:1.11 myweb3',
        { until: upd('myweb3', 'completed') },
        'docker service inspect --pretty myweb3',
      ],
      alternatives: [
        ['docker service update -d --image nginx:1.11 myweb3'],
        ['docker service update -d --update-delay 2s --image nginx:1.11 myweb3'],
      ],
      nearMisses: [
        {
          actions: ['docker service update -d --image nginx:1.11 myweb3'],
          unmet: 'upd(myweb3,completed)',
          message: { ko: 'myweb3의 업데이트 상태가 updating이에요.', en: 'State of the update of myweb3: updating.' },
        },
        {
          actions: ['docker service update --image nginx:1.10 myweb3'],
          unmet: 'img(myweb3,nginx:1.11)',
          message: {
            ko: 'myweb3의 태스크 4개가 아직 nginx:1.10 이미지를 써요.',
            en: 'Tasks of myweb3 still on nginx:1.10: 4.',
          },
        },
      ],
      expects: [
        {
          at: 'start',
          run: `docker service update -q --image nginx:1.11 myweb3; docker service inspect -f '{{.UpdateStatus.State}}' myweb3`,
          stdout: 'myweb3\nupdating\n',
        },
        {
          at: 'start',
          run: `docker service update -d --image nginx:1.11 myweb3; for s in 30 10; do sleep $s; docker service inspect -f '{{.UpdateStatus.State}}' myweb3; done`,
          stdout: 'myweb3\nupdating\ncompleted\n',
        },
      ],
      predictions: {
        'how-long': {
          question: {
            ko: '업데이트가 completed가 될 때까지 얼마나 걸릴까요?',
            en: 'How long does it take until the update is completed?',
          },
          options: {
            ten: { ko: '10초쯤', en: 'About 10 seconds' },
            twenty: { ko: '20초쯤', en: 'About 20 seconds' },
            more: { ko: '30초 이상', en: 'More than 30 seconds' },
          },
          answer: 'more',
          reason: {
            ko: '두 번에 나눠 바꾸면서 그때마다 10초씩 기다리고, 그 뒤에 11초 더 지켜봐요.',
            en: 'There are two rounds with a wait of 10 s after each, and then the swarm watches for 11 s more.',
          },
        },
      },
      outputs: {
        done: {
          run: 'docker service inspect --pretty myweb3',
          keep: /UpdateStatus|State|Started|Completed|Message/,
          mark: /completed/,
        },
      },
    },
    {
      id: 'no-gap',
      title: { ko: '레플리카가 하나일 때 중단 없이 업데이트해요', en: 'Update a single replica without downtime' },
      goal: {
        ko: '요청을 계속 보내면서 `solo`를 실패 없이 1.1로 업데이트해요.',
        en: 'Update `solo` to 1.1 while requests come in, without a failure.',
      },
      // Nodes learn of a published port a moment after its task has started.
      setup: ['docker service create -d --name solo -p 8080:80 demo/web:1.0', { until: conv('solo', 1) }, 'sleep 1'],
      checks: [
        img('solo', 'demo/web:1.1'),
        spec('solo', 'update.order', '=', 'start-first'),
        by('solo', 2),
        released('solo'),
      ],
      hint: {
        ko: '`--update-order`로 새 태스크를 먼저 띄우게 할 수 있어요.',
        en: '`--update-order` can start the new task before the old one stops.',
      },
      solution: [
        { host: 'swarm-worker1', line: requestsInBackground },
        'docker service update --update-order start-first --image demo/web:1.1 solo',
      ],
      alternatives: [
        [
          { host: 'swarm-worker2', line: requestsInBackground },
          'docker service update -d --update-order start-first solo',
          'docker service update --image demo/web:1.1 solo',
        ],
        [
          { type: 'request', id: 'before', url: 'http://192.168.99.101:8080/' },
          'docker service update --update-order start-first --image demo/web:1.1 solo',
          { type: 'request', id: 'after', url: 'http://192.168.99.102:8080/' },
        ],
      ],
      nearMisses: [
        {
          actions: [
            { host: 'swarm-worker1', line: requestsInBackground },
            'docker service update --image demo/web:1.1 solo',
          ],
          unmet: released('solo').name,
        },
        {
          actions: [
            { host: 'swarm-worker1', line: requestsInBackground },
            'docker service update --image demo/web:1.1 solo',
          ],
          unmet: 'spec(solo,update.order=start-first)',
          message: { ko: 'solo의 업데이트 순서가 stop-first예요.', en: 'The update order of solo is stop-first.' },
        },
        {
          actions: ['docker service update --update-order start-first --image demo/web:1.1 solo'],
          unmet: 'by(solo)>=2',
          message: {
            ko: '지금까지 응답한 solo의 태스크가 0개예요.',
            en: 'Tasks of solo that have answered so far: 0.',
          },
        },
      ],
      expects: [
        {
          at: 'start',
          run: `docker service update -d --update-order start-first --image demo/web:1.1 solo; for i in $(seq 40); do docker service ls -f name=solo --format '{{.Replicas}}'; sleep 0.2; done | uniq`,
          stdout: 'solo\n1/1\n2/1\n1/1\n',
        },
        {
          at: 'start',
          run: `docker service update -d --image demo/web:1.1 solo; for i in $(seq 40); do curl -s -o /dev/null -m 2 localhost:8080 || echo refused; sleep 0.2; done | uniq`,
          stdout: 'solo\nrefused\n',
        },
      ],
      predictions: {
        'who-answers': {
          question: {
            ko: '태스크를 교체하는 순간에 요청을 보내면 누가 응답할까요?',
            en: 'Who answers requests at the moment of the change?',
          },
          options: {
            nobody: { ko: '잠깐 아무도 응답하지 않아요', en: 'Nobody, for a moment' },
            old: { ko: '새 태스크가 준비돼도 끝까지 1.0만', en: 'Only 1.0, until it has stopped' },
            both: { ko: '잠깐 1.0과 1.1이 번갈아', en: '1.0 and 1.1 in turn, for a moment' },
          },
          answer: 'both',
          reason: {
            ko: '이전 태스크가 종료되기 전까지 둘 다 실행 중이라서, 두 버전이 함께 동작할 수 있어야 해요.',
            en: 'Both run until the old task has stopped, so the two versions must get along.',
          },
        },
      },
      outputs: {
        answers: {
          at: 'start',
          run: 'docker service update -d --update-order start-first --image demo/web:1.1 solo >/dev/null; for i in $(seq 7); do curl -sS localhost:8080; sleep 0.5; done',
          mark: /1\.1/,
        },
      },
    },
    {
      id: 'what-replaces',
      title: { ko: '어떤 변경이 태스크를 교체하는지 알아봐요', en: 'Find out which changes replace tasks' },
      goal: {
        ko: '`solo`에 라벨 team=a와 환경 변수 A=1을 추가하고 비교해요.',
        en: 'Add the label team=a and the variable A=1 to `solo`, and compare.',
      },
      checks: [has('solo', 'label', 'team', 'a'), has('solo', 'env', 'A', '1'), ask('keeper', stateKeeper)],
      hint: {
        ko: '바꿀 때마다 `docker service ps solo`를 실행해 태스크가 늘었는지 확인하세요.',
        en: 'After each change, check whether `docker service ps solo` lists a new task.',
      },
      solution: [
        'docker service update --label-add team=a solo',
        'docker service update --env-add A=1 solo',
        'docker service ps solo',
      ],
      alternatives: [
        ['docker service update -d --label-add team=a --env-add A=1 solo'],
        ['docker service update -d --env-add A=1 solo', 'docker service update -d --label-add team=a solo'],
      ],
      nearMisses: [
        {
          actions: ['docker service update -q --container-label-add team=a solo'],
          unmet: 'spec(solo,label team=a)',
          message: { ko: 'solo에 라벨 team이 없어요.', en: 'solo has no label team.' },
        },
        {
          actions: [
            'docker service update -q --label-add team=a solo',
            'docker service update -q --env-add A=1 solo',
            'docker service ps solo',
          ],
          unmet: 'ask(keeper)',
          message: { ko: '아직 답하지 않았어요.', en: 'Not answered yet.' },
        },
      ],
      expects: [
        {
          at: 'start',
          run: `n() { docker service ps -q solo | wc -l; }; n; docker service update -q --label-add team=a solo; n; docker service update -q --update-delay 3s solo; n; docker service update -q --env-add A=1 solo; n`,
          stdout: '2\nsolo\n2\nsolo\n2\nsolo\n3\n',
        },
        {
          at: 'start',
          run: `n() { docker service ps -q solo | wc -l; }; n; docker service update -q --constraint-add node.platform.os==linux solo; n; docker service update -q --limit-memory 64M solo; n`,
          stdout: '2\nsolo\n2\nsolo\n3\n',
        },
      ],
      predictions: {
        'how-often': {
          question: {
            ko: '두 번 변경하는 동안 `solo`의 태스크는 몇 번 교체될까요?',
            en: 'How often will these two changes replace the task of `solo`?',
          },
          options: {
            never: { ko: '교체되지 않고 설정만 바뀌어요', en: 'Never: only its settings change' },
            once: { ko: '한 번', en: 'Once' },
            twice: { ko: '변경할 때마다, 모두 두 번', en: 'With each change, so twice' },
          },
          answer: 'once',
          reason: {
            ko: '두 변경 중 하나만 컨테이너를 새로 만들어야 하는 변경이에요.',
            en: 'Only one of the two changes needs a new container.',
          },
        },
      },
      outputs: {
        rows: { run: 'docker service ps solo', keep: /NAME|1\.1/, mark: /Running/ },
      },
    },
    {
      id: 'on-your-own',
      own: true,
      title: { ko: '하나씩 업데이트해요', en: 'Update one at a time' },
      goal: {
        ko: '`myweb3`을 하나씩 5초 간격으로 `nginx:1.25`로 바꿔요.',
        en: 'Update `myweb3` to `nginx:1.25`, one task at a time, 5 s apart.',
      },
      checks: [
        img('myweb3', 'nginx:1.25'),
        spec('myweb3', 'update.parallelism', '=', 1),
        spec('myweb3', 'update.delay', '=', 5e9),
        upd('myweb3', 'completed'),
        never(running('myweb3', '<', 3), {
          ko: 'myweb3의 태스크가 한꺼번에 2개 이상 멈추는 것',
          en: 'two or more tasks of myweb3 stopped at once',
        }),
      ],
      hint: {
        ko: '정책과 이미지는 `docker service update` 한 번으로 함께 바꿀 수 있어요.',
        en: 'One `docker service update` can change the policy and the image.',
      },
      solution: ['docker service update --update-parallelism 1 --update-delay 5s --image nginx:1.25 myweb3'],
      alternatives: [
        [
          'docker service update -d --update-parallelism 1 --update-delay 5s myweb3',
          'docker service update -d --image nginx:1.25 myweb3',
        ],
      ],
      nearMisses: [
        { actions: ['docker service update --image nginx:1.25 myweb3'], unmet: 'spec(myweb3,update.parallelism=1)' },
        {
          actions: [
            'docker service update --image nginx:1.25 myweb3',
            { until: upd('myweb3', 'completed') },
            'docker service update --update-parallelism 1 --update-delay 5s myweb3',
          ],
          unmet: 'never(running(myweb3)<3)',
        },
      ],
    },
  ],
});
