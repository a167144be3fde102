import {
  apart,
  conv,
  defineLesson,
  file,
  has,
  mounted,
  noSvc,
  pinned,
  together,
  volumes,
  type Predicate,
} from '../../src/lessons/index.ts';

const indexPath = '/usr/share/nginx/html/index.html';
const deploy = 'docker stack deploy -c shop.yml shop';
const writeFile = (name: string, content: string) =>
  ({ type: 'file.write', host: 'swarm-manager', path: `/root/${name}`, content }) as const;

/** Sections of the file that the learner adds or changes. */
interface Sections {
  readonly page?: string;
  /** By service: its networks. */
  readonly networks?: Readonly<Record<'web' | 'api' | 'redis', string>>;
}

function stackFile({ page = 'page_v1', networks }: Sections = {}): string {
  const on = (service: 'web' | 'api' | 'redis'): string => (networks ? `    networks: [${networks[service]}]\n` : '');
  return `services:
  web:
    image: nginx:1.25
    ports: ["8080:80"]
    configs:
      - source: ${page}
        target: ${indexPath}
${on('web')}  api:
    image: demo/api:1
    environment: {DB: "redis:6379"}
${on('api')}  redis:
    image: redis
    volumes: ["data:/data"]
${on('redis')}configs:
  ${page}:
    file: ./page.txt
volumes:
  data:
${networks ? 'networks: {front: {}, back: {}}\n' : ''}`;
}
const renamed = { page: 'page_v2' };
const divided = { ...renamed, networks: { web: 'front', api: 'front, back', redis: 'back' } };

const listVolumes =
  'for h in swarm-manager swarm-worker1 swarm-worker2; do echo $h $(ssh $h docker volume ls -q); done';
const findRedis = 'docker exec $(docker ps -q -f name=shop_web) getent hosts redis';

/** The service was made by a stack file, not by a command that gives it such a name. */
const inStack = (S: string, stack: string): Predicate => ({
  ...has(S, 'label', 'com.docker.stack.namespace', stack),
  words: { ko: `\`${S}\` 서비스가 ${stack} 스택에 속함`, en: `\`${S}\` belongs to the stack ${stack}` },
});

export default defineLesson({
  id: 'stack-data',
  number: 23,
  title: { ko: '스택의 설정, 데이터, 네트워크', en: 'Configs, volumes and networks in a stack' },
  minutes: 12,
  start: 'S3',
  setup: [writeFile('shop.yml', stackFile()), writeFile('page.txt', 'welcome\n')],
  steps: [
    {
      id: 'deploy',
      title: { ko: '컨피그와 볼륨도 파일에 적어요', en: 'Configs and volumes in the file' },
      goal: {
        ko: '`shop.yml`을 `shop`이라는 이름의 스택으로 배포해요.',
        en: 'Deploy `shop.yml` as a stack named `shop`.',
      },
      checks: [conv('shop_web', 1), conv('shop_api', 1), conv('shop_redis', 1), volumes('shop_data', '>=', 1)],
      hint: {
        ko: '스택 수업에서처럼 `docker stack deploy`로 배포해요.',
        en: 'Deploy it with `docker stack deploy`, as in the lesson on stacks.',
      },
      solution: ['cat shop.yml', deploy, listVolumes],
      nearMisses: [{ actions: ['docker volume create shop_data'], unmet: 'conv(shop_web,1)' }],
      expects: [
        { at: 'start', run: deploy, stdout: 'Creating config shop_page_v1\n' },
        { run: 'sleep 2; curl -s swarm-worker2:8080', stdout: 'welcome\n' },
        { run: `${listVolumes} | grep -c shop_data`, stdout: '1\n' },
      ],
      predictions: {
        'which-node': {
          question: {
            ko: '파일은 볼륨 `data`도 정의해요. 이 볼륨은 어느 노드에 만들어질까요?',
            en: 'The file also defines a volume, `data`. On which node is it created?',
          },
          options: {
            manager: { ko: '배포 명령을 실행한 매니저', en: 'On the manager that runs the command' },
            all: { ko: '모든 노드', en: 'On every node' },
            redis: { ko: '`redis`의 태스크가 실행되는 노드', en: 'On the node that runs the task of `redis`' },
          },
          answer: 'redis',
          reason: {
            ko: '컨피그는 스웜이 저장하지만, 볼륨은 컨테이너가 시작할 때 그 노드에만 만들어져요.',
            en: 'The swarm stores configs, but a volume is created where a container needs it, and only there.',
          },
        },
      },
    },
    {
      id: 'new-config',
      title: { ko: '컨피그의 내용을 바꿔 배포해요', en: 'Deploy a changed config' },
      goal: {
        ko: '`shop_web`의 첫 화면에 `on sale`이 나오게 배포해요.',
        en: 'Make the front page of `shop_web` say `on sale`.',
      },
      checks: [file('shop_web', indexPath, 'on sale'), conv('shop_web', 1)],
      hint: {
        ko: '컨피그의 내용은 바꿀 수 없으니 스택 파일에서 컨피그의 이름을 바꾸세요. 두 군데에 있어요.',
        en: "You can't change the content of a config, so change its name in the stack file, in both places.",
      },
      solution: ['echo on sale > page.txt', deploy, writeFile('shop.yml', stackFile(renamed)), deploy],
      alternatives: [
        [writeFile('page.txt', 'on sale today\n'), writeFile('shop.yml', stackFile({ page: 'sale' })), deploy],
        // A name with a template or a version from outside is another usual way.
        [
          writeFile('page.txt', 'on sale\n'),
          writeFile('shop.yml', stackFile().replace('    file: ./page.txt', '    name: shop_page_$V\n$&')),
          `V=2 ${deploy}`,
        ],
      ],
      nearMisses: [
        {
          actions: ['echo on sale > page.txt', deploy],
          unmet: `file(shop_web,${indexPath}~on sale)`,
          message: {
            ko: 'shop_web의 /usr/share/nginx/html/index.html에 on sale이 없어요.',
            en: '/usr/share/nginx/html/index.html in shop_web does not contain "on sale".',
          },
          diagnosis: 'stack-data-is-fixed',
        },
      ],
      expects: [
        {
          at: 'start',
          run: `echo on sale > page.txt; ${deploy}`,
          stderr: 'only updates to Labels are allowed',
          exit: 1,
        },
        { run: 'curl -s swarm-worker1:8080', stdout: 'on sale\n' },
        { run: 'docker config ls -q -f name=shop_page_v1 | wc -l', stdout: '1\n' },
      ],
      outputs: { names: { run: "grep -C 1 page_v shop.yml | sed 's/^--$/…/'", mark: /page_v2/ } },
      predictions: {
        'new-text': {
          question: {
            ko: '`page.txt`의 글을 바꿨어요. 그대로 다시 배포하면 어떻게 될까요?',
            en: 'The text in `page.txt` has changed. What happens when you deploy again?',
          },
          options: {
            shown: { ko: '새 글이 나와요', en: 'The page shows the new text' },
            old: { ko: '오류 없이 이전 글이 그대로 나와요', en: 'The page keeps the old text, without an error' },
            error: { ko: '배포가 오류로 끝나요', en: 'The deployment fails' },
          },
          answer: 'error',
          reason: {
            ko: '컨피그의 내용은 바꿀 수 없어요. 새 내용에는 새 이름이 필요해요.',
            en: "The content of a config can't be changed: new content needs a new name.",
          },
        },
      },
    },
    {
      id: 'networks',
      title: { ko: '서비스를 네트워크로 나눠요', en: 'Separate services with networks' },
      goal: {
        ko: '`shop_api`만 `shop_redis`에 접속할 수 있게 배포해요.',
        en: 'Deploy so that only `shop_api` can reach `shop_redis`.',
      },
      setup: [writeFile('shop.yml', stackFile(renamed))],
      checks: [
        apart('shop_web', 'shop_redis'),
        together('shop_api', 'shop_redis'),
        together('shop_web', 'shop_api'),
        conv('shop_api', 1),
        conv('shop_redis', 1),
      ],
      hint: {
        ko: '네트워크 두 개를 정의하고, `api`만 둘 다에 연결하세요.',
        en: 'Define two networks, and attach only `api` to both.',
      },
      solution: [writeFile('shop.yml', stackFile(divided)), deploy, { host: '@shop_web', line: findRedis }],
      alternatives: [
        [
          writeFile(
            'shop.yml',
            stackFile({ ...renamed, networks: { web: 'default', api: 'default, data', redis: 'data' } }).replace(
              '{front: {}, back: {}}',
              '{data: {}}',
            ),
          ),
          deploy,
        ],
      ],
      nearMisses: [
        {
          actions: [
            writeFile('shop.yml', stackFile({ ...renamed, networks: { web: 'front', api: 'front', redis: 'back' } })),
            deploy,
          ],
          unmet: together('shop_api', 'shop_redis').name,
        },
        { actions: [deploy], unmet: apart('shop_web', 'shop_redis').name },
      ],
      expects: [{ run: { host: '@shop_web', line: findRedis }, exit: 2 }],
      outputs: {
        networks: {
          run: `grep -E '^  (web|api|redis):|networks' shop.yml`,
          mark: /networks/,
        },
      },
      predictions: {
        'other-name': {
          question: {
            ko: '`web`은 front에만, `redis`는 back에만 있어요. `web`에서 `redis`라는 이름을 찾으면 무엇이 나올까요?',
            en: '`web` is only on front, `redis` only on back. What does `web` get when it looks up the name `redis`?',
          },
          options: {
            address: { ko: '주소: 같은 스택이니까요', en: 'Its address: both are in one stack' },
            blocked: { ko: '주소는 나오지만 접속이 막혀요', en: "Its address, but connections don't get through" },
            nothing: { ko: '아무것도 안 나와요', en: 'Nothing' },
          },
          answer: 'nothing',
          reason: {
            ko: '이름은 같은 네트워크에 있는 서비스끼리만 알아요. 스택이 같아도 마찬가지예요.',
            en: 'Names are only known on networks that both services are attached to, even within a stack.',
          },
        },
      },
    },
    {
      id: 'remove',
      title: { ko: '스택을 지우고 남는 것을 확인해요', en: 'Remove the stack and see what stays' },
      goal: {
        ko: '스택을 지우고, 데이터가 있는 볼륨은 남겨요.',
        en: 'Remove the stack, and keep the volume with its data.',
      },
      checks: [noSvc('shop_web'), noSvc('shop_api'), noSvc('shop_redis'), volumes('shop_data', '>=', 1)],
      hint: { ko: '`docker stack --help`에 있는 명령이에요.', en: '`docker stack --help` has the command.' },
      solution: ['docker stack rm shop', listVolumes],
      alternatives: [['docker service rm shop_web shop_api shop_redis']],
      nearMisses: [
        { actions: ['docker service rm shop_web'], unmet: noSvc('shop_redis').name },
        {
          actions: [
            'docker service rm shop_redis',
            'sleep 15; for h in swarm-manager swarm-worker1 swarm-worker2; do ssh $h docker volume rm -f shop_data; done',
            'docker stack rm shop',
          ],
          unmet: volumes('shop_data', '>=', 1).name,
        },
      ],
      expects: [
        { run: 'sleep 15; docker network ls -q -f name=shop_ | wc -l', stdout: '0\n' },
        { run: 'docker config ls -q | wc -l', stdout: '0\n' },
        { run: listVolumes, stdout: 'shop_data\n' },
      ],
      predictions: {
        'what-stays': {
          question: {
            ko: '`docker stack rm shop`을 실행해도 남는 것은 무엇일까요?',
            en: 'What is left after `docker stack rm shop`?',
          },
          options: {
            nothing: { ko: '아무것도 남지 않아요', en: 'Nothing' },
            volume: { ko: '볼륨 `shop_data`', en: 'The volume `shop_data`' },
            configs: { ko: '컨피그', en: 'The configs' },
          },
          answer: 'volume',
          reason: {
            ko: '데이터를 보호하려고 볼륨은 지우지 않아요. 네트워크는 잠시 뒤에 지워져요.',
            en: 'Volumes are kept so that no data is lost. Networks are removed a little later.',
          },
        },
      },
    },
    {
      id: 'on-your-own',
      own: true,
      title: { ko: '데이터를 지키는 스택을 써요', en: 'Write a stack that keeps its data' },
      goal: {
        ko: '`notes` 스택의 `redis`가 늘 같은 노드의 볼륨을 `/data`에 쓰게 해요.',
        en: 'Run `redis` of `notes` with a volume at `/data`, always on one node.',
      },
      checks: [
        inStack('notes_redis', 'notes'),
        mounted('notes_redis', 'volume', 'notes_data', '/data'),
        pinned('notes_redis'),
      ],
      hint: {
        ko: '`deploy` 아래의 `placement`에 제약 조건을 쓰세요.',
        en: 'A constraint goes under `deploy`, in `placement`.',
      },
      solution: [
        writeFile(
          'notes.yml',
          `services:
  redis:
    image: redis
    volumes: ["data:/data"]
    deploy:
      placement:
        constraints: [node.hostname == swarm-worker1]
volumes:
  data:
`,
        ),
        'docker stack deploy -c notes.yml notes',
        { until: conv('notes_redis', 1) },
      ],
      nearMisses: [
        {
          actions: [
            writeFile('notes.yml', 'services: {redis: {image: redis, volumes: ["data:/data"]}}\nvolumes: {data: {}}\n'),
            'docker stack deploy -c notes.yml notes',
          ],
          unmet: 'pinned(notes_redis)',
        },
      ],
    },
  ],
});
