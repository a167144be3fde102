import {
  conv,
  defineLesson,
  joined,
  knows,
  outlasts,
  received,
  sole,
  type Action,
  type Command,
} from '../../src/lessons/index.ts';

const page = '(echo catalogue; seq 2000) | docker config create catalogue -';
/** By default nginx itself closes a connection after about a minute, long before the load balancer forgets it. */
const site =
  "echo 'server { root /usr/share/nginx/html; keepalive_timeout 1d; keepalive_time 1d; }' | docker config create site -";
const at = (host: string, line: string): Command => ({ host, line });
const inClient = (line: string): Command => at('@client', `docker exec $(docker ps -q -f name=client) ${line}`);
const ask = inClient('wget -qO- -T 3 api');
const firewall = (verb: 'A' | 'D', port = 4789, protocol = 'udp'): string =>
  `iptables -${verb} INPUT -p ${protocol} --dport ${port} -j DROP`;
const link = (mtu: number): Action => ({
  type: 'link.quality',
  between: ['swarm-worker1', 'swarm-worker2'],
  latency: 0,
  loss: 0,
  mtu,
});
const askForList = inClient("sh -c 'wget -qO- -T 3 api/list.txt | tail -1'");
const makeNarrow = 'docker network create -d overlay -o com.docker.network.driver.mtu=1400 narrow';
const move = (...services: readonly string[]): string =>
  `for s in ${services.join(' ')}; do docker service update -q --network-add narrow --network-rm app $s; done`;
const createPool = 'docker service create -d --name pool --network narrow -e EVERY=1200 demo/pool:1';
const keepAlive = 'docker service update -d --sysctl-add net.ipv4.tcp_keepalive_time=600 pool';
const lookUp = inClient('nslookup api');
const dropAlias = 'docker service update --network-rm narrow --network-add narrow old';

export default defineLesson({
  id: 'network-faults',
  number: 24,
  title: { ko: '네트워크 장애 찾기', en: 'Finding network faults' },
  minutes: 15,
  start: 'S3',
  setup: [
    'docker network create -d overlay app',
    page,
    site,
    'docker service create -d --name api --network app --constraint node.hostname==swarm-worker2 --config source=catalogue,target=/usr/share/nginx/html/list.txt --config source=site,target=/etc/nginx/conf.d/default.conf nginx',
    'docker service create -d --name client --network app --constraint node.hostname==swarm-worker1 alpine sleep 1d',
    { until: conv('api', 1) },
    { until: conv('client', 1) },
  ],
  steps: [
    {
      id: 'blocked',
      title: { ko: '이름은 나오는데 연결이 안 돼요', en: 'The name resolves, the request hangs' },
      goal: {
        ko: '막힌 포트를 열어서 `client`가 `api`의 응답을 받게 해요.',
        en: 'Open the blocked port, so that `client` gets an answer from `api`.',
      },
      setup: [at('swarm-worker2', firewall('A'))],
      checks: [knows('client', 'api')],
      hint: {
        ko: '노드 사이의 방화벽 규칙을 살펴보세요. 규칙은 `-A` 대신 `-D`로 지워요.',
        en: 'Look at the firewall rules between the nodes. A rule is deleted with `-D` in place of `-A`.',
      },
      solution: [ask, at('swarm-worker2', 'iptables -L INPUT -n'), at('swarm-worker2', firewall('D')), ask],
      alternatives: [
        [at('swarm-worker2', 'iptables -F INPUT'), ask],
        [at('swarm-worker2', 'iptables -I INPUT -p udp --dport 4789 -j ACCEPT'), ask],
      ],
      nearMisses: [
        { actions: ['docker service update -q --force api', ask], unmet: 'knows(client,api)' },
        { actions: [at('swarm-worker2', firewall('D'))], unmet: 'knows(client,api)' },
      ],
      expects: [
        { at: 'start', run: ask, stderr: 'wget: download timed out', exit: 1 },
        { at: 'start', run: at('swarm-worker1', 'ping -c 1 swarm-worker2'), stdout: ' 0% packet loss' },
        { at: 'start', run: lookUp, stdout: 'Address: 10.' },
      ],
      outputs: { rules: { at: 'start', run: at('swarm-worker2', 'iptables -L INPUT -n'), mark: /4789/ } },
      predictions: {
        'which-port': {
          question: {
            ko: '노드끼리 ping이 되고, 이름 조회도 돼요. 그런데 요청만 응답이 없다면 어느 포트가 막혔을까요?',
            en: 'Nodes answer pings, and the name resolves. Only requests hang. Which port is blocked?',
          },
          options: {
            control: { ko: '2377/tcp: 매니저', en: '2377/tcp: the managers' },
            gossip: { ko: '7946: 노드끼리 주고받는 소식', en: '7946: what nodes tell each other' },
            data: { ko: '4789/udp: 컨테이너의 데이터', en: '4789/udp: the data of containers' },
          },
          answer: 'data',
          reason: {
            ko: '이름은 7946으로, 데이터는 4789로 오가요. 그래서 하나만 막혀도 이름은 나올 수 있어요.',
            en: 'Names travel over 7946 and data over 4789, so one can work without the other.',
          },
        },
      },
    },
    {
      id: 'large',
      title: { ko: '작은 응답만 도착해요', en: 'Only small answers arrive' },
      goal: {
        ko: 'MTU가 1400인 `narrow` 네트워크로 옮겨 긴 목록을 받아요.',
        en: 'Move both services to `narrow`, with an MTU of 1400, and get the list.',
      },
      setup: [link(1400)],
      checks: [joined('api', 'narrow'), joined('client', 'narrow'), received('client', 'api', 'catalogue')],
      hint: {
        ko: '네트워크의 MTU는 만들 때만 정할 수 있어요. 새로 만들고 서비스를 옮기세요.',
        en: 'The MTU of a network is set when you create it. Make a new one and move the services.',
      },
      solution: [askForList, makeNarrow, move('api', 'client'), askForList],
      alternatives: [
        [
          'docker network create -d overlay -o com.docker.network.driver.mtu=1300 narrow',
          'docker service update -q --network-add narrow api',
          'docker service update -q --network-add narrow --network-rm app client',
          askForList,
        ],
      ],
      nearMisses: [
        { actions: [askForList], unmet: 'joined(api,narrow)' },
        { actions: [makeNarrow, move('api')], unmet: 'joined(client,narrow)' },
      ],
      expects: [
        { at: 'start', run: inClient("sh -c 'wget -qO- -T 3 api | head -1'"), stdout: '<!DOCTYPE html>' },
        { at: 'start', run: askForList, stderr: 'wget: download timed out' },
        { at: 'start', run: at('swarm-worker1', 'ping -c 1 -M do -s 1372 swarm-worker2'), stdout: ' 0% packet loss' },
        {
          at: 'start',
          run: at('swarm-worker1', 'ping -c 1 -W 1 -M do -s 1472 swarm-worker2'),
          stdout: '100% packet loss',
          exit: 1,
        },
        { run: askForList, stdout: '2000\n' },
      ],
      predictions: {
        'why-small': {
          question: {
            ko: '`api`의 첫 화면은 나오는데 긴 목록은 응답이 없어요. 왜 그럴까요?',
            en: 'The front page of `api` arrives, and a long list hangs. Why?',
          },
          options: {
            memory: { ko: '`api`의 메모리가 모자라서', en: '`api` runs out of memory' },
            size: { ko: '큰 패킷이 두 노드 사이에서 사라져서', en: 'Large packets get lost between the nodes' },
            balance: { ko: '요청이 다른 태스크로 가서', en: 'The request goes to another task' },
          },
          answer: 'size',
          reason: {
            ko: '짧은 응답은 작은 패킷 하나에 들어가요. 긴 응답의 패킷은 회선이 받는 크기보다 커요.',
            en: 'A short answer fits into one small packet. Those of a long one are larger than the line accepts.',
          },
        },
      },
    },
    {
      id: 'idle',
      title: { ko: '15분 뒤에 연결이 끊겨요', en: 'Dead after fifteen minutes' },
      goal: {
        ko: '`pool`의 연결이 20분 동안 조용해도 끊기지 않게 해요.',
        en: 'Make a connection of `pool` survive 20 quiet minutes.',
      },
      setup: [createPool, { until: conv('pool', 1) }, 'sleep 1250'],
      checks: [outlasts('pool', 20)],
      hint: {
        ko: '조용한 연결에 15분보다 자주 확인 패킷을 보내거나, VIP를 거치지 않게 하세요.',
        en: 'Send a sign of life more often than every 15 minutes, or avoid the virtual IP.',
      },
      solution: ['docker service logs --raw pool', keepAlive],
      alternatives: [
        ['docker service update -d --env-add SERVER=tasks.api:80 pool'],
        ['docker service update -q --endpoint-mode dnsrr api', 'docker service update -d --force pool'],
      ],
      nearMisses: [
        { actions: ['sleep 1500'], unmet: 'outlasts(pool)>=20' },
        { actions: ['docker service update -d --env-add EVERY=60 pool', 'sleep 1500'], unmet: 'outlasts(pool)>=20' },
      ],
      expects: [{ at: 'start', run: 'docker service logs --raw pool', stdout: 'error: connection reset by peer' }],
      outputs: { log: { at: 'start', run: 'docker service logs --raw pool', mark: /error/ } },
      predictions: {
        'who-cuts': {
          question: {
            ko: '첫 번째 호출에는 응답이 왔어요. 20분 뒤 같은 연결로 보낸 두 번째 호출은 어떻게 됐을까요?',
            en: 'The first call was answered. What became of the second, 20 minutes later on the same connection?',
          },
          options: {
            works: { ko: '양쪽 다 실행 중이니 응답이 왔어요', en: 'It was answered: both sides are running' },
            reset: { ko: '연결이 끊겨 있었어요', en: 'The connection had been reset' },
          },
          answer: 'reset',
          reason: {
            ko: 'VIP의 로드 밸런서는 15분 동안 조용한 연결을 잊어요. 그래서 데이터베이스 연결이 새벽에 자주 끊겨요.',
            en: 'The load balancer behind the virtual IP forgets connections after 15 quiet minutes. Databases notice it at night.',
          },
        },
      },
    },
    {
      id: 'dns',
      title: { ko: '가끔 엉뚱한 서비스가 응답해요', en: 'Sometimes the wrong service answers' },
      goal: {
        ko: '`api`라는 이름으로 보낸 요청에 `api`만 응답하게 해요.',
        en: 'Make only `api` answer requests to the name `api`.',
      },
      setup: [
        'docker service create -d --name old --network name=narrow,alias=api demo/web:1.0',
        { until: conv('old', 1) },
      ],
      checks: [sole('api'), knows('client', 'api')],
      hint: {
        ko: '`docker service inspect old`에서 Aliases를 찾아보세요.',
        en: 'Look for Aliases in `docker service inspect old`.',
      },
      solution: [lookUp, dropAlias, ask],
      alternatives: [['docker service rm old', 'sleep 5', ask]],
      nearMisses: [{ actions: [ask, ask], unmet: 'sole(api)' }],
      expects: [{ at: 'start', run: inClient("nslookup api | grep -c 'Address: 10'"), stdout: '2\n' }],
      outputs: { two: { at: 'start', run: lookUp, keep: /^Name|^Address: 10/, mark: /^Address: 10/ } },
      predictions: {
        'two-addresses': {
          question: {
            ko: '`api`라는 이름을 조회하니 주소가 둘 나와요. 서비스 하나에 VIP가 둘인 걸까요?',
            en: 'The name `api` resolves to two addresses. Does the service have two virtual IPs?',
          },
          options: {
            yes: { ko: '네, 네트워크마다 하나씩 있어요', en: 'Yes, one for each network' },
            tasks: { ko: '아니요, 태스크 두 개의 주소예요', en: 'No, they are the addresses of two tasks' },
            other: { ko: '아니요, 다른 서비스도 그 이름을 써요', en: 'No, another service uses the name as well' },
          },
          answer: 'other',
          reason: {
            ko: '별칭(alias)은 겹쳐도 오류가 나지 않아요. 요청은 두 서비스로 번갈아 가요.',
            en: 'Aliases may overlap without an error. Requests then go to both services.',
          },
        },
      },
    },
    {
      id: 'on-your-own',
      own: true,
      title: { ko: "bad address 'api'의 원인을 찾아요", en: "Find the reason for bad address 'api'" },
      goal: { ko: '`client`가 다시 `api`의 응답을 받게 해요.', en: 'Let `client` get answers from `api` again.' },
      setup: [
        at('swarm-worker2', `${firewall('A', 7946)}; ${firewall('A', 7946, 'tcp')}`),
        'sleep 10', // Until the other nodes count it as failed.
      ],
      checks: [knows('client', 'api')],
      hint: {
        ko: '이름이 나오지 않아요. 노드끼리 이름을 알리는 포트는 무엇이었나요?',
        en: 'The name is unknown. Over which port do nodes tell each other names?',
      },
      solution: [at('swarm-worker2', `${firewall('D', 7946)}; ${firewall('D', 7946, 'tcp')}`), 'sleep 15', ask],
      alternatives: [[at('swarm-worker2', 'iptables -F INPUT'), 'sleep 15', ask]],
      nearMisses: [{ actions: ['docker service update -q --force api', ask], unmet: 'knows(client,api)' }],
      expects: [{ at: 'start', run: ask, stderr: "wget: bad address 'api'", exit: 1 }],
    },
  ],
});
