import {
  apart,
  ask,
  both,
  by,
  closed,
  conv,
  defineLesson,
  http,
  img,
  mounted,
  node,
  noPasswordInEnv,
  on,
  opens,
  outlived,
  pinned,
  probes,
  ready,
  released,
  spec,
  together,
  unaltered,
  up,
  votes,
  viewed,
  type Action,
  type Command,
} from '../../src/lessons/index.ts';
import { predictions } from './predictions.ts';
import { questions } from './questions.ts';

/** The file that the learner has to correct: the database publishes a port, and the worker has no network. */
const draftFile = `services:
  vote:
    image: dockersamples/examplevotingapp_vote:before
    networks: [front]
    ports: ["5000:80"]
    deploy:
      placement: {constraints: [node.role == worker]}
  redis:
    image: redis:alpine
    networks: [front]
  worker:
    image: dockersamples/examplevotingapp_worker
    networks: []
  db:
    image: postgres:15-alpine
    networks: [back]
    ports: ["5432:5432"]
    environment:
      POSTGRES_PASSWORD: postgres
  result:
    image: dockersamples/examplevotingapp_result:before
    networks: [back]
    ports: ["5001:80"]
networks:
  front:
  back:
`;
const writeFile = (content: string): Action => ({
  type: 'file.write',
  host: 'swarm-manager',
  path: '/root/app.yml',
  content,
});
const deploy = 'docker stack deploy -c app.yml app';

/* The learner's file after each step. */

const connectedFile = draftFile
  .replace('    ports: ["5432:5432"]\n', '')
  .replace('networks: []', 'networks: [front, back]');
const secretFile = `${connectedFile.replace(
  'PASSWORD: postgres',
  'PASSWORD_FILE: /run/secrets/db_password\n    secrets: [db_password]',
)}secrets: {db_password: {external: true}}
`;
const storedFile = `${secretFile.replace(
  'secrets: [db_password]',
  `$&
    volumes: [votes:/var/lib/postgresql/data]
    deploy: {placement: {constraints: [node.labels.disk == ssd]}}`,
)}volumes: {votes: {}}
`;
const afterFile = storedFile.replaceAll(':before', ':after');
const releaseFile = afterFile
  .replace('"5000:80"]', '$&\n    healthcheck: {test: wget -qO- http://127.0.0.1/, interval: 5s}')
  .replace(
    '    deploy:\n',
    '$&      replicas: 2\n      update_config: {order: start-first, failure_action: rollback}\n',
  );

const castVote = 'curl -s -o /dev/null -d vote=a swarm-worker1:5000';
const openResult: Action = { type: 'request', id: 'result', url: 'http://swarm-manager3:5001/' };
const countVotes: Command = {
  host: '@app_db',
  line: `docker exec $(docker ps -q -f name=app_db) psql -U postgres -c 'SELECT count(*) FROM votes'`,
};

const makeSecret = 'printf postgres | docker secret create db_password -';
const environment = "docker service inspect -f '{{.Spec.TaskTemplate.ContainerSpec.Env}}' app_db";

const killDatabase: Action = { host: '@app_db', line: 'docker rm -f $(docker ps -q -f name=app_db)' };
const databaseIsBack: Action = { until: both(pinned('app_db'), conv('app_db', 1)) };
const voteIsStored: Action = { until: votes('app_db', 1) };

/** Sends requests for half a minute, in the background. */
const requestsInBackground: Action = {
  host: 'swarm-worker1',
  line: 'for i in $(seq 60); do curl -sS -m 2 -o /dev/null localhost:5000; sleep 0.5; done &',
};
const power = (host: string, on: boolean): Action => ({ type: 'power', host, on });
const failingHosts = ['swarm-manager', 'swarm-worker1'];
const onManager2 = (line: string): Action => ({ host: 'swarm-manager2', line });
const requestOtherPorts =
  'for h in swarm-manager2 swarm-manager3 swarm-worker2; do curl -s -m 3 $h:5000 | grep title; curl -s -m 3 $h:5001 | grep title; done';
/** Waits until the swarm has noticed the failure and has moved the tasks that can run elsewhere. */
const failureHandled: Action = {
  until: both(both(node('swarm-manager', 'STATUS', 'down'), node('swarm-worker1', 'STATUS', 'down')), up('app', 5)),
};
const powerBackOn: readonly Action[] = [...failingHosts.map((host) => power(host, true)), { until: ready(5) }];
const spreadTasks = 'docker service scale app_vote=4; docker service scale app_vote=2';

export default defineLesson({
  id: 'voting-app',
  number: 22,
  title: { ko: '투표 앱을 운영해요', en: 'Run the voting app' },
  minutes: 45,
  capstone: true,
  start: 'M3+2',
  setup: [writeFile(draftFile), 'docker node update --label-add disk=ssd swarm-worker2'],
  steps: [
    {
      id: 'write',
      title: { ko: '스택 파일을 완성해요', en: 'Complete the stack file' },
      goal: {
        ko: '`app.yml`을 고치고 배포해 `app` 스택의 서비스 5개를 모두 실행해요.',
        en: 'Fix `app.yml` and get all five services of the stack `app` running.',
      },
      checks: [
        up('app', 5),
        closed('app_db'),
        apart('app_vote', 'app_db'),
        together('app_worker', 'app_redis'),
        together('app_worker', 'app_db'),
      ],
      hint: {
        ko: '`app.yml`에서 서비스마다 `networks:`를 비교하세요. `worker`는 `redis`와 `db`에 모두 접속해야 해요.',
        en: 'Compare the `networks:` of each service in `app.yml`. `worker` needs to reach `redis` and `db`.',
      },
      solution: [writeFile(connectedFile), deploy, 'docker stack services app'],
      alternatives: [
        [`sed -i '/5432/d; s/\\[]/[back, front]/' app.yml; ${deploy}`],
        [
          deploy,
          'docker service update -d --publish-rm 5432 app_db',
          'docker service update -d --network-add app_front --network-add app_back app_worker',
        ],
      ],
      nearMisses: [
        {
          actions: [deploy],
          unmet: 'closed(app_db)',
          message: {
            ko: 'app_db의 포트가 5432:5432로 공개돼 있어요.',
            en: 'app_db publishes 5432:5432.',
          },
        },
        {
          actions: [writeFile(connectedFile.replace('[front, back]', '[back]')), deploy],
          unmet: 'together(app_worker,app_redis)',
          message: {
            ko: 'app_worker와 app_redis가 함께 쓰는 네트워크가 없어요.',
            en: 'app_worker and app_redis share no network.',
          },
        },
        {
          actions: [writeFile(connectedFile.replaceAll(/\[(back|front, back)]/g, '[front]')), deploy],
          unmet: 'apart(app_vote,app_db)',
        },
      ],
      predictions: predictions.write,
      outputs: { services: { run: 'sleep 15; docker stack services app', mark: /app_db/ } },
    },
    {
      id: 'vote',
      title: { ko: '투표하고 결과를 봐요', en: 'Vote and check the result' },
      goal: {
        ko: '5000번 포트로 투표하고 5001번 포트에서 결과를 확인해요.',
        en: 'Vote on port 5000, and see the result on port 5001.',
      },
      checks: [votes('app_db', 1), viewed(5001)],
      hint: {
        ko: '투표는 `vote` 값을 담은 POST 요청이에요. `curl -d vote=a`로 보낼 수 있어요.',
        en: 'A vote is a POST request with the field `vote`. You can send it with `curl -d vote=a`.',
      },
      solution: [castVote, openResult, countVotes, 'docker service logs app_worker'],
      alternatives: [
        [
          'curl -s -d vote=b localhost:5000 | grep title',
          { type: 'request', id: 'other', url: 'http://192.168.99.103:5001/' },
        ],
        [{ type: 'request', id: 'cast', url: 'http://swarm-worker1:5000/', form: 'vote=b' }, openResult],
      ],
      nearMisses: [
        {
          actions: ['curl -s swarm-worker1:5000 | grep title', openResult],
          unmet: 'votes(app_db)>=1',
          message: { ko: 'app_db에 저장된 표가 0개예요.', en: 'Votes stored in app_db: 0.' },
        },
        {
          // Only a browser runs the script that fills in the result.
          actions: [castVote, 'curl -s swarm-manager3:5001'],
          unmet: 'viewed(5001)',
          message: {
            ko: '5001번 포트의 페이지를 아직 브라우저에서 열지 않았어요.',
            en: 'The page on port 5001 has not been opened in the browser yet.',
          },
        },
      ],
      expects: [
        { run: countVotes, stdout: '     1\n(1 row)' },
        { run: 'docker service logs app_worker', stderr: 'Waiting for db' },
      ],
      predictions: predictions.vote,
      outputs: { counted: { run: countVotes, mark: / 1$/ } },
    },
    {
      id: 'secret',
      title: { ko: '비밀번호를 시크릿으로 바꿔요', en: 'Turn the password into a secret' },
      goal: {
        ko: '`db`의 비밀번호를 `db_password`라는 시크릿으로 전달해요.',
        en: 'Pass the password of `db` in a secret named `db_password`.',
      },
      checks: [
        mounted('app_db', 'secret', 'db_password', '/run/secrets/db_password'),
        noPasswordInEnv('app_db'),
        opens('app_db', 'postgres'),
        conv('app_db', 1),
      ],
      hint: {
        ko: '`POSTGRES_PASSWORD_FILE`을 쓰면 비밀번호 대신 파일 경로를 지정할 수 있어요.',
        en: '`POSTGRES_PASSWORD_FILE` takes the path of a file instead of the password.',
      },
      solution: [writeFile(secretFile), makeSecret, deploy, environment],
      alternatives: [
        [
          makeSecret,
          'docker service update -d --secret-add db_password --env-rm POSTGRES_PASSWORD --env-add POSTGRES_PASSWORD_FILE=/run/secrets/db_password app_db',
        ],
      ],
      nearMisses: [
        {
          actions: [writeFile(secretFile), deploy],
          unmet: 'mounted(app_db,secret db_password->/run/secrets/db_password)',
          message: {
            ko: 'app_db에서 /run/secrets/db_password를 찾을 수 없어요.',
            en: '/run/secrets/db_password is not in app_db.',
          },
        },
        {
          actions: [makeSecret.replace('postgres', 's3cret'), writeFile(secretFile), deploy],
          unmet: 'opens(app_db,postgres)',
          message: {
            ko: '비밀번호 postgres로 app_db에 접속할 수 없어요.',
            en: 'app_db does not accept the password postgres.',
          },
        },
      ],
      expects: [
        { run: environment, stdout: '[POSTGRES_PASSWORD_FILE=/run/secrets/db_password]\n' },
        { run: countVotes, stderr: 'relation "votes" does not exist', exit: 1 },
      ],
      predictions: predictions.secret,
      outputs: {
        block: { run: 'cat app.yml', keep: /^ {2}db:|db_password/, mark: /db_password/ },
        emptied: { run: countVotes, mark: /does not exist/ },
      },
    },
    {
      id: 'data',
      title: { ko: '데이터를 지켜요', en: 'Keep the data' },
      goal: {
        ko: '`db`의 컨테이너를 지워도 표가 남아 있게 해요.',
        en: 'Make the votes survive when the container of `db` is removed.',
      },
      checks: [pinned('app_db'), outlived('app_db'), conv('app_db', 1)],
      hint: {
        ko: '볼륨은 노드마다 따로 있어요. 볼륨에 이름을 붙이고 `db`도 노드 하나에 고정하세요.',
        en: 'Each node has its own volumes. Name the volume, and pin `db` to one node.',
      },
      solution: [writeFile(storedFile), deploy, databaseIsBack, castVote, voteIsStored, killDatabase],
      alternatives: [
        [
          'docker service update -d --mount-add source=votes,target=/var/lib/postgresql/data --constraint-add node.hostname==swarm-worker1 app_db',
          databaseIsBack,
          castVote,
          voteIsStored,
          'docker service update -d --force app_db',
        ],
      ],
      nearMisses: [
        {
          actions: [
            'docker service update -d --constraint-add node.labels.disk==ssd app_db',
            databaseIsBack,
            castVote,
            voteIsStored,
            killDatabase,
          ],
          unmet: 'outlived(app_db)',
          message: {
            ko: 'app_db의 컨테이너가 교체된 뒤에도 남은 표가 아직 없어요.',
            en: 'No vote has survived a replaced container of app_db yet.',
          },
        },
        {
          actions: [
            'docker service update -d --mount-add source=votes,target=/var/lib/postgresql/data app_db',
            'sleep 10',
            castVote,
          ],
          unmet: 'pinned(app_db)',
          message: {
            ko: 'app_db를 한 노드에 고정하는 제약 조건이 없어요.',
            en: 'No constraint pins app_db to one node.',
          },
        },
      ],
      expects: [{ run: countVotes, stdout: '     1\n(1 row)' }],
      predictions: predictions.data,
      outputs: { block: { run: 'cat app.yml', keep: /^ {2}db:|votes|ssd/, mark: /votes|ssd/ } },
    },
    {
      id: 'release',
      title: { ko: '중단 없이 새 버전을 배포해요', en: 'Deploy a new version without downtime' },
      goal: {
        ko: '요청을 계속 보내면서 실패 없이 `vote`를 `after`로 업데이트해요.',
        en: 'Update `vote` to the tag `after` without a failed request.',
      },
      checks: [
        img('app_vote', 'dockersamples/examplevotingapp_vote:after'),
        spec('app_vote', 'replicas', '>=', 2),
        probes('app_vote'),
        spec('app_vote', 'update.order', '=', 'start-first'),
        spec('app_vote', 'update.failureAction', '=', 'rollback'),
        conv('app_vote'),
        by('app_vote', 2),
        released('app_vote'),
      ],
      hint: {
        ko: '`vote`에 헬스 체크를 추가하고, `start-first`로 새 태스크를 먼저 시작하세요.',
        en: 'Give `vote` a health check, and start new tasks first with `start-first`.',
      },
      solution: [requestsInBackground, writeFile(releaseFile), deploy, 'curl -s localhost:5000 | grep title'],
      alternatives: [
        [
          requestsInBackground,
          "docker service update -d --replicas 2 --health-cmd 'wget -qO- http://127.0.0.1/' --health-interval 2s --update-order start-first --update-failure-action rollback --image dockersamples/examplevotingapp_vote:after app_vote",
        ],
      ],
      nearMisses: [
        {
          actions: [requestsInBackground, writeFile(afterFile), deploy],
          unmet: released('app_vote').name,
        },
        {
          actions: [writeFile(releaseFile.replace('wget -qO- http://127.0.0.1/', 'exit 0')), deploy],
          unmet: 'probes(app_vote)',
        },
        {
          actions: [writeFile(releaseFile), deploy],
          unmet: 'by(app_vote)>=2',
          message: {
            ko: '지금까지 응답한 app_vote의 태스크가 0개예요.',
            en: 'Tasks of app_vote that have answered so far: 0.',
          },
        },
      ],
      expects: [{ run: 'curl -s localhost:5000 | grep title', stdout: 'Java vs .NET' }],
      predictions: predictions.release,
      outputs: {
        block: { run: `grep -A7 '^  vote:' app.yml`, mark: /after|healthcheck|replicas|update_config/ },
      },
    },
    {
      id: 'storm',
      title: { ko: '정전에서 복구해요', en: 'Recover from a power cut' },
      goal: {
        ko: '꺼진 호스트 2대를 켜고 `vote`를 워커마다 하나씩 실행해요.',
        en: 'Switch both hosts on and run one task of `vote` on each worker.',
      },
      setup: [...failingHosts.map((host) => power(host, false)), failureHandled],
      checks: [
        http('swarm-manager2', 5000, 1),
        http('swarm-worker2', 5001, 1),
        ready(5),
        on('app_vote', 'swarm-worker1', '=', 1),
        on('app_vote', 'swarm-worker2', '=', 1),
      ],
      hint: {
        ko: '노드가 복구돼도 태스크는 돌아오지 않아요. `vote`를 늘렸다가 줄이면 고르게 나뉘어요.',
        en: "Tasks don't return to a recovered node. Scale `vote` up and down to spread them.",
      },
      solution: [onManager2('docker node ls'), onManager2(requestOtherPorts), ...powerBackOn, onManager2(spreadTasks)],
      alternatives: [
        [
          onManager2(requestOtherPorts),
          ...powerBackOn,
          'docker service scale app_vote=1; docker service scale app_vote=2',
        ],
      ],
      nearMisses: [
        {
          actions: [onManager2(requestOtherPorts), ...powerBackOn],
          unmet: 'on(app_vote,swarm-worker1)=1',
        },
        {
          actions: [onManager2(requestOtherPorts), ...powerBackOn, 'docker service scale -d app_vote=4'],
          unmet: 'on(app_vote,swarm-worker1)=1',
        },
        {
          actions: [onManager2(requestOtherPorts)],
          unmet: 'ready=5',
          message: { ko: 'Ready 노드가 3대예요. 5대가 필요해요.', en: 'Ready nodes: 3 of 5.' },
        },
      ],
      predictions: predictions.storm,
      outputs: {
        nodes: {
          at: 'start',
          run: { host: 'swarm-manager2', line: 'docker node ls' },
          mark: /Down|Leader/,
        },
      },
    },
    {
      id: 'hand-over',
      title: { ko: '동료에게 인계해요', en: 'Hand over the app' },
      goal: {
        ko: '파일을 그대로 다시 배포하고 동료의 질문 5개에 답해요.',
        en: 'Deploy the file unchanged, then answer five questions.',
      },
      checks: [
        unaltered('app_vote'),
        unaltered('app_db'),
        ...questions.map((question, i) => ask(String(i + 1), question)),
      ],
      hint: {
        ko: '답은 `docker node ls`와 `docker stack ps app`, 그리고 `app.yml`에 있어요.',
        en: 'The answers are in `docker node ls`, `docker stack ps app` and `app.yml`.',
      },
      solution: [deploy, 'docker node ls', 'docker stack ps -f desired-state=running app'],
      alternatives: [
        ['cat app.yml | docker stack up -c - app'],
        ['docker service update -d --env-add OPTION_A=Go app_vote', deploy, deploy],
      ],
      nearMisses: [
        {
          actions: ['docker service update -d --env-add OPTION_A=Go app_vote', deploy],
          unmet: 'unaltered(app_vote)',
          message: {
            ko: 'app_vote가 파일과 달라서 바뀌었어요. 다시 배포해 확인하세요.',
            en: 'app_vote differed from the file, so it has changed. Deploy again to check.',
          },
        },
        {
          actions: ['docker stack services app'],
          unmet: 'unaltered(app_vote)',
          message: {
            ko: 'app_vote를 아직 다시 배포하지 않았어요.',
            en: 'app_vote has not been deployed again yet.',
          },
        },
      ],
      predictions: predictions['hand-over'],
    },
  ],
});
