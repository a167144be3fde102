import {
  both,
  by,
  conv,
  defineLesson,
  fellIll,
  healthy,
  img,
  probes,
  released,
  seen,
  turnedAway,
  upd,
  type Command,
} from '../../src/lessons/index.ts';

const createSlow = 'docker service create -d --name slow -p 8081:80 demo/slow:1';
const requestEverySecond = 'for i in $(seq 12); do curl -sS localhost:8081; sleep 1; done';
const healthFlags = `--health-cmd 'wget -qO- http://localhost/ || exit 1' --health-interval 2s`;
const addCheck = `docker service update ${healthFlags} --health-start-period 15s slow`;

/** Sends requests for half a minute, in the background. */
const requestsInBackground = 'for i in $(seq 60); do curl -sS -m 2 localhost:8080; sleep 0.5; done &';
const updatePolicy = '--update-order start-first --update-failure-action rollback';
const updateToUnhealthy = 'docker service update --image demo/web:2.0-sick web';
/** The events of the host whose task was replaced. */
const healthEvents: Command = {
  host: '@before:web',
  line: 'docker events --since 1m --until 0s --filter event=health_status',
};
const makeUnhealthy = 'docker exec $(docker ps -q -f name=web) touch /tmp/sick';

export default defineLesson({
  id: 'health-checks',
  number: 9,
  title: { ko: '헬스 체크', en: 'Health checks' },
  minutes: 12,
  start: 'S3',
  steps: [
    {
      id: 'too-early',
      title: { ko: 'Running인데 응답이 없어요', en: 'Running but not answering' },
      goal: {
        ko: '`slow`를 8081번 포트로 실행하고 바로 요청을 보내요.',
        en: 'Run `slow` on port 8081 and send requests right away.',
      },
      checks: [turnedAway('slow')],
      hint: {
        ko: '실행하고 8초 안에 요청해야 해요. 늦었다면 `docker service update --force slow`로 다시 시작하세요.',
        en: 'Send requests within 8 seconds. Too late? Restart it with `docker service update --force slow`.',
      },
      solution: [createSlow, requestEverySecond],
      alternatives: [
        [createSlow, { until: conv('slow', 1) }, { type: 'request', id: 'early', url: 'http://192.168.99.102:8081/' }],
        [
          'docker service create -d --name slow --replicas 3 --publish published=8081,target=80,mode=ingress demo/slow:1',
          { until: conv('slow', 3) },
          { host: 'swarm-worker1', line: 'curl swarm-manager:8081' },
        ],
      ],
      nearMisses: [
        {
          actions: [createSlow, 'sleep 15', 'curl -sS localhost:8081'],
          unmet: 'turnedAway(slow)',
          message: {
            ko: 'slow가 모두 실행 중일 때 거부된 요청이 아직 없어요.',
            en: 'No request has been refused yet while all of slow was running.',
          },
        },
        {
          actions: ['docker service create -d --name slow demo/slow:1', 'sleep 3', 'curl -sS localhost:8081'],
          unmet: 'turnedAway(slow)',
        },
      ],
      expects: [
        {
          at: 'start',
          run: `${createSlow} >/dev/null; sleep 4; docker service ls --format '{{.Replicas}}'; curl -sS localhost:8081; sleep 8; curl -sS localhost:8081`,
          stdout: '1/1\nready\n',
          stderr: 'Failed to connect to localhost port 8081',
        },
      ],
      predictions: {
        'one-of-one': {
          question: {
            ko: 'REPLICAS가 1/1이면 요청에 응답할까요?',
            en: 'If REPLICAS says 1/1, does the service answer requests?',
          },
          options: {
            yes: { ko: '네, 실행 중이니까요', en: 'Yes, because it is running' },
            'not-yet': { ko: '응답하지 않을 수도 있어요', en: 'Not necessarily' },
          },
          answer: 'not-yet',
          reason: {
            ko: 'Running은 프로세스가 시작됐다는 뜻일 뿐, 앱이 준비됐는지는 아무도 확인하지 않았어요.',
            en: 'Running only means that the process has started: nothing has checked whether the app is ready.',
          },
        },
      },
      outputs: {
        refused: {
          at: 'start',
          run: `${createSlow} >/dev/null; sleep 3; for i in 1 2 3 4 5 6 7 8; do curl -sS localhost:8081 2>&1; sleep 1; done | tail -3`,
          mark: /ready/,
        },
        up: { at: 'start', run: `${createSlow} >/dev/null; sleep 4; docker service ps slow`, mark: /Running/ },
      },
    },
    {
      id: 'add-check',
      title: { ko: '헬스 체크를 추가해요', en: 'Add a health check' },
      goal: {
        ko: '`slow`에 헬스 체크를 추가해 준비된 뒤에만 Running이 되게 해요.',
        en: 'Add a health check to `slow`, so that Running means ready.',
      },
      checks: [probes('slow'), conv('slow'), healthy('slow', 1)],
      hint: {
        ko: '`docker service update --help`에서 `--health-`로 시작하는 옵션을 찾아보세요.',
        en: 'Look for the options that begin with `--health-` in `docker service update --help`.',
      },
      solution: [addCheck, { host: '@slow', line: 'docker ps' }],
      alternatives: [
        [`docker service update -d ${healthFlags} --health-retries 10 slow`],
        [
          'docker service rm slow',
          `docker service create -d --name slow ${healthFlags} --health-start-period 20s demo/slow:1`,
        ],
      ],
      nearMisses: [
        {
          actions: [`docker service update -d ${healthFlags} slow`],
          unmet: 'conv(slow)',
          message: { ko: 'slow: 1개 중 0개가 실행 중이에요.', en: 'Running tasks of slow: 0 of 1.' },
        },
        {
          // The container is healthy at once, while the server is still starting.
          actions: ['docker service update --health-cmd true --health-interval 1s slow'],
          unmet: 'probes(slow)',
          message: {
            ko: 'slow의 서버에서 응답을 받은 헬스 체크가 아직 없어요.',
            en: 'No health check has had an answer from slow yet.',
          },
        },
        {
          actions: ['docker service update --no-healthcheck slow'],
          unmet: 'healthy(slow)>=1',
          message: { ko: 'slow: 1개 중 0개가 정상(healthy)이에요.', en: 'Healthy tasks of slow: 0 of 1.' },
        },
      ],
      expects: [
        {
          at: 'start',
          run: `${addCheck} -d >/dev/null; sleep 8; docker service ps -f desired-state=running --format '{{.CurrentState}}' slow | cut -d' ' -f1; sleep 10; docker service ps -f desired-state=running --format '{{.CurrentState}}' slow | cut -d' ' -f1`,
          stdout: 'Starting\nRunning\n',
        },
        { run: { host: '@slow', line: `docker ps --format '{{.Status}}'` }, stdout: '(healthy)\n' },
      ],
      predictions: {
        meanwhile: {
          question: {
            ko: '헬스 체크를 통과하기 전까지 태스크는 어떤 상태일까요?',
            en: 'What state is the task in until the check passes?',
          },
          options: {
            running: { ko: 'Running', en: 'Running' },
            starting: { ko: 'Starting', en: 'Starting' },
            pending: { ko: 'Pending', en: 'Pending' },
          },
          answer: 'starting',
          reason: {
            ko: '컨테이너는 실행 중이지만, 태스크는 아직 시작하는 중이라 요청도 받지 않아요.',
            en: 'The container is running, but the task is still starting and gets no requests.',
          },
        },
      },
      outputs: {
        starting: {
          at: 'start',
          run: `${addCheck} -d >/dev/null; sleep 8; docker service ps slow`,
          mark: /Starting/,
        },
        well: { run: { host: '@slow', line: 'docker ps' }, mark: /healthy/ },
      },
    },
    {
      id: 'safe-release',
      title: { ko: '문제가 있는 버전의 배포를 막아요', en: 'Stop a broken release' },
      goal: {
        ko: '요청을 계속 보내면서 2.0-sick을 배포하고, 실패한 요청 없이 롤백되게 해요.',
        en: 'Deploy 2.0-sick while requests come in, and lose none of them.',
      },
      setup: [
        `docker service create -d --name web --replicas 2 -p 8080:80 --health-cmd 'wget -qO- http://localhost/health || exit 1' --health-interval 2s --health-retries 2 demo/web:1.0`,
        { until: both(conv('web', 2), healthy('web', 2)) },
      ],
      checks: [
        seen(upd('web', 'rollback_started'), { ko: '자동 롤백이 시작된 것', en: 'an automatic rollback' }),
        img('web', 'demo/web:1.0'),
        conv('web', 2),
        by('web', 2),
        upd('web', 'rollback_completed'),
        released('web'),
      ],
      hint: {
        ko: '새 태스크를 먼저 띄우는 옵션과 실패하면 롤백하는 옵션이 필요해요.',
        en: 'You need one option that starts the new task first, and one that rolls back on failure.',
      },
      solution: [
        { host: 'swarm-worker1', line: requestsInBackground },
        `docker service update ${updatePolicy} web`,
        updateToUnhealthy,
      ],
      alternatives: [
        [
          { host: 'swarm-worker2', line: requestsInBackground },
          `docker service update -d ${updatePolicy} --image demo/web:2.0-sick web`,
        ],
        [
          { host: 'swarm-worker1', line: requestsInBackground },
          `docker service update -d ${updatePolicy} --update-monitor 1s --update-parallelism 2 web`,
          `${updateToUnhealthy} -d`,
        ],
      ],
      nearMisses: [
        {
          actions: [{ host: 'swarm-worker1', line: requestsInBackground }, updateToUnhealthy],
          unmet: 'seen(upd(web,rollback_started))',
          message: { ko: '아직 확인하지 못했어요: 자동 롤백이 시작된 것.', en: 'Not seen yet: an automatic rollback.' },
        },
        {
          actions: [`docker service update ${updatePolicy} web`, updateToUnhealthy],
          unmet: 'by(web)>=2',
          message: { ko: '지금까지 응답한 web의 태스크가 0개예요.', en: 'Tasks of web that have answered so far: 0.' },
        },
        {
          actions: [`docker service update -q --no-healthcheck ${updatePolicy} web`, updateToUnhealthy],
          unmet: 'img(web,demo/web:1.0)',
          message: {
            ko: 'web의 태스크 2개가 아직 demo/web:2.0-sick 이미지를 써요.',
            en: 'Tasks of web still on demo/web:2.0-sick: 2.',
          },
        },
      ],
      expects: [
        {
          at: 'start',
          run: `docker service update -q ${updatePolicy} web; ${updateToUnhealthy}`,
          stdout: 'rollback: update rolled back due to failure or early termination of task ',
        },
        {
          at: 'start',
          run: `docker service update -q ${updatePolicy} web; for i in $(seq 50); do curl -s -m 2 localhost:8080 || echo none; sleep 0.4; done >/tmp/answers & sleep 6; ${updateToUnhealthy} >/dev/null; wait; cut -d' ' -f1,2 /tmp/answers | sort -u`,
          stdout: 'web\nweb 1.0\n',
        },
      ],
      predictions: {
        'who-answers': {
          question: {
            ko: '2.0-sick이 한 번이라도 요청에 응답할까요?',
            en: 'Does 2.0-sick answer any requests?',
          },
          options: {
            some: { ko: '네, 실행되는 동안에는 응답해요', en: 'Yes, while it is running' },
            none: { ko: '아니요, 한 번도 응답하지 않아요', en: 'No, none' },
          },
          answer: 'none',
          reason: {
            ko: '헬스 체크를 통과하지 못하면 Starting에 머무르고, 요청은 Running인 태스크만 받아요.',
            en: 'It fails the health check, so it stays at Starting, and only tasks that are Running get requests.',
          },
        },
      },
      outputs: {
        undone: {
          run: 'docker service inspect --pretty web',
          keep: /UpdateStatus|State|Message/,
          mark: /rollback_/,
        },
      },
    },
    {
      id: 'falls-ill',
      title: { ko: '실행 중인 태스크가 비정상이 돼요', en: 'A running task becomes unhealthy' },
      goal: {
        ko: '`web`의 태스크 하나를 비정상으로 만들고 교체되는지 확인해요.',
        en: 'Make one task of `web` unhealthy and see how it is replaced.',
      },
      checks: [fellIll('web', 1), conv('web', 2)],
      hint: {
        ko: '컨테이너에 `/tmp/sick` 파일을 만들면 `/health`가 500으로 응답해요.',
        en: 'If the file `/tmp/sick` exists in the container, `/health` returns 500.',
      },
      solution: [
        { host: '@web', line: makeUnhealthy },
        { until: both(fellIll('web', 1), conv('web', 2)) },
        'docker service ps web',
        healthEvents,
      ],
      alternatives: [
        [{ host: '@web', line: `docker exec $(docker ps -q -f name=web) sh -c 'echo > /tmp/sick'` }],
        [
          'docker service scale -d web=3',
          { until: conv('web', 3) },
          { host: 'swarm-worker2', line: makeUnhealthy },
          { until: fellIll('web', 1) },
          'docker service scale -d web=2',
        ],
      ],
      nearMisses: [
        {
          actions: [{ host: '@web', line: 'docker rm -f $(docker ps -q -f name=web)' }],
          unmet: 'fellIll(web)>=1',
          message: {
            ko: 'web에서 비정상(unhealthy)이라 교체된 태스크가 0개예요.',
            en: 'Tasks of web replaced because they were unhealthy: 0.',
          },
        },
        {
          actions: [{ host: '@web', line: 'docker exec $(docker ps -q -f name=web) touch /tmp/ill' }],
          unmet: 'fellIll(web)>=1',
        },
      ],
      expects: [
        {
          run: `docker service ps --format '{{.Image}} {{.CurrentState}}{{.Error}}' web | grep -c '1.0 Complete .* ago$'`,
          stdout: '1\n',
        },
        {
          at: 'start',
          run: {
            host: '@web',
            line: `c=$(docker ps -q -f name=web); docker exec $c touch /tmp/sick; sleep 7; docker inspect -f '{{.State.Health.Status}} {{.State.ExitCode}}' $c; docker events --since 10s --until 0s --filter event=health_status --format '{{.Action}}'`,
          },
          stdout: 'unhealthy 0\nhealth_status: unhealthy\n',
        },
        {
          at: 'start',
          run: `docker service create -d --name deaf --health-cmd false --health-interval 1s --health-retries 1 alpine sleep 1000 >/dev/null; sleep 20; docker service ps --no-trunc deaf`,
          stdout: 'non-zero exit (137): dockerexec: unhealthy container',
        },
      ],
      predictions: {
        trace: {
          question: {
            ko: '`docker service ps`에서 비정상 태스크는 어떻게 나올까요?',
            en: 'How will `docker service ps` show the unhealthy task?',
          },
          options: {
            failed: { ko: 'Failed, 이유는 unhealthy', en: 'Failed, with the reason unhealthy' },
            complete: { ko: 'Complete, 이유는 없음', en: 'Complete, without a reason' },
            running: { ko: '그대로 Running', en: 'Still Running' },
          },
          answer: 'complete',
          reason: {
            ko: '엔진이 비정상 컨테이너를 중지했고, 이 앱은 그때 종료 코드 0으로 끝나요.',
            en: 'The engine stops an unhealthy container, and this app then exits with code 0.',
          },
        },
      },
      outputs: {
        replaced: {
          columns: ['NAME', 'CURRENT STATE', 'ERROR'],
          run: 'docker service ps web',
          keep: /NAME|1\.0/,
          mark: /Complete/,
        },
        cause: {
          run: healthEvents,
          keep: /: unhealthy/,
          mark: /unhealthy/,
        },
      },
    },
    {
      id: 'on-your-own',
      own: true,
      title: { ko: 'shop에 헬스 체크를 추가해요', en: 'Give shop a health check' },
      goal: {
        ko: '`shop`의 태스크 2개가 /health를 확인하는 헬스 체크를 통과하게 해요.',
        en: 'Get both tasks of `shop` through a health check that asks for /health.',
      },
      setup: ['docker service create -d --name shop --replicas 2 demo/web:1.0', { until: conv('shop', 2) }],
      checks: [probes('shop', '/health'), healthy('shop', 2), conv('shop', 2)],
      hint: {
        ko: '`slow`에 헬스 체크를 추가한 명령에서 주소만 바꾸면 돼요.',
        en: 'Take the command that gave `slow` a health check, and change the address.',
      },
      solution: [
        `docker service update --health-cmd 'wget -qO- http://localhost/health || exit 1' --health-interval 2s shop`,
      ],
      alternatives: [
        [
          `docker service update -d --health-cmd 'wget -q -O /dev/null http://127.0.0.1:80/health' --health-interval 5s shop`,
        ],
      ],
      nearMisses: [
        {
          actions: ['docker service update --health-cmd true --health-interval 2s shop'],
          unmet: 'probes(shop,/health)',
          message: {
            ko: 'shop의 서버에서 응답을 받은 헬스 체크가 아직 없어요.',
            en: 'No health check has had an answer from shop yet.',
          },
        },
        {
          // This server answers any path with its front page, even when it is unhealthy.
          actions: [
            `docker service update --health-cmd 'wget -qO- http://localhost/status || exit 1' --health-interval 2s shop`,
          ],
          unmet: 'probes(shop,/health)',
          message: {
            ko: 'shop의 헬스 체크가 /health를 확인하지 않아요.',
            en: 'The health check of shop does not ask for /health.',
          },
        },
      ],
    },
  ],
});
