import type { Text } from '../../../src/lessons/index.ts';

/** Commands of a lesson whose recording is known to differ from the emulator. Any other difference fails the tests. */
export interface Difference {
  /** The IDs of the steps; `''` is the lesson's set-up. */
  steps: readonly string[];
  /** Matches the commands, as lines of the scenario. */
  matching: RegExp;
  /** More than the text differs: how the command ends, or something that the lesson claims. */
  outcome?: true;
  reason: Text;
}

const justBack: Text = {
  en: 'A node had only just come back, so what the manager knew about its tasks depends on the exact moment.',
  ko: '노드가 막 돌아온 직후여서, 매니저가 알고 있는 태스크 상태는 조회한 순간에 따라 달라요.',
};

const otherImages: Text = {
  en: "The recorder's images aren't the same as the lab's, so their sizes and ages differ.",
  ko: '기록에 쓴 이미지는 실습의 이미지와 달라서 크기와 만든 날짜도 달라요.',
};

const otherLayers: Text = {
  en: "The recorder's images have other layers, so their manifests have another size.",
  ko: '기록용 이미지는 레이어 구성이 달라서 매니페스트의 크기도 달라요.',
};

const otherNodes: Text = {
  en: 'The tasks ran on other nodes: a real swarm leaves the choice among equally loaded nodes to chance.',
  ko: '태스크가 다른 노드에서 실행됐어요. 실제 스웜은 조건이 같은 노드 중 하나를 무작위로 고르거든요.',
};

const crashLoop: Text = {
  en: 'The tasks crash and restart all the time, so the list of tasks depends on the moment at which it is printed.',
  ko: '태스크가 계속 죽고 다시 시작하기 때문에, 태스크 목록은 조회한 순간에 따라 달라요.',
};

const busyBox = (program: string): Text => ({
  en: `The recorder's image has BusyBox's ${program}, whose output differs slightly from that of the real image.`,
  ko: `기록용 이미지에 든 ${program} 명령은 BusyBox 버전이라, 출력이 실제 이미지와 조금 달라요.`,
});

const noPortScan: Text = {
  en: "The recorder's nc comes from Debian's BusyBox, which lacks the option -z, so the port could not be tested.",
  ko: '기록용 nc는 Debian의 BusyBox 버전이라 -z 옵션이 없어서, 포트를 확인하지 못했어요.',
};

const noBuildx: Text = {
  en: "The recorder's hosts have no buildx, so builds print the output of the legacy builder rather than BuildKit's.",
  ko: '기록용 호스트에는 buildx가 없어서, 빌드할 때 BuildKit이 아닌 이전 빌더의 출력이 나와요.',
};

const waitingOrder: Text = {
  en: "The real client waits for a stack's services in a random order, and shows no progress for an update that has already ended.",
  ko: '실제 클라이언트는 스택의 서비스를 무작위 순서로 기다리고, 그사이에 끝난 업데이트의 진행 상황은 보여 주지 않아요.',
};

const shorterCountdown: Text = {
  en: 'The real client printed fewer lines of its countdown while it waited for the service to settle.',
  ko: '서비스가 안정되기를 기다리는 동안 실제 클라이언트가 출력한 카운트다운 줄이 더 적었어요.',
};

/** The commands that list services or tasks. */
const listings = /docker service (ls|ps)/;

/** By lesson, guide or challenge. */
export const differences: Readonly<Record<string, readonly Difference[]>> = {
  'self-healing': [{ steps: ['crash-loop', 'exits-zero'], matching: /docker service ps/, reason: crashLoop }],
  'node-failure': [
    { steps: ['stop-engine', 'wont-start', 'why-down'], matching: /docker service ls/, reason: justBack },
    {
      steps: ['stop-engine', 'wont-start'],
      matching: /systemctl status docker$/,
      reason: {
        en: "The engine's state is the same, but the recorder has its own unit file, and the lines from the journal differ.",
        ko: '엔진의 상태는 같지만, 기록용 호스트는 유닛 파일이 다르고 함께 나오는 저널 내용도 달라요.',
      },
    },
    {
      steps: ['cut-cable'],
      matching: /\bping -c 2 /,
      reason: {
        en: 'Both packets were lost, but ping took a few milliseconds longer.',
        ko: '패킷이 모두 유실된 것은 같고, ping에 걸린 시간만 몇 밀리초 달라요.',
      },
    },
    {
      steps: ['cut-cable'],
      matching: /^\$ docker service ps web$/,
      reason: {
        en: 'Which slots are on the node that gets cut off is a matter of chance, so their histories were distributed differently.',
        ko: '연결이 끊기는 노드에 어느 슬롯이 있는지는 매번 달라서, 슬롯별 이력이 다르게 나왔어요.',
      },
    },
  ],
  rebalancing: [
    {
      steps: ['shrink'],
      matching: /^\$ docker service ps -f desired-state=running web$/,
      reason: {
        en: 'Scaling down kept other slots, because it is a matter of chance which slots share a node.',
        ko: '어느 슬롯이 같은 노드에 놓이는지는 매번 달라서, 레플리카를 줄인 뒤 남은 슬롯이 달랐어요.',
      },
    },
  ],
  'rolling-updates': [
    {
      steps: ['no-gap'],
      matching: /background\.log$/,
      reason: {
        en: 'On the real swarm, some requests during the gap timed out or were reset, rather than being refused. One loop covered both updates, so the recording does not prove that start-first has no gap.',
        ko: '실제 스웜에서는 연결 거부 외에 시간 초과나 연결 끊김으로 끝난 요청도 있었어요. 두 업데이트 동안의 요청을 한꺼번에 기록했기 때문에, start-first에 공백이 없다는 것까지는 확인하지 못했어요.',
      },
    },
  ],
  'failed-updates': [{ steps: ['paused', 'rollback-twice'], matching: listings, reason: crashLoop }],
  'health-checks': [
    {
      steps: ['restless'],
      matching: /^\$ docker service update --health-cmd/,
      reason: {
        en: 'The real client returned while the second replica was still starting. That one became healthy a few seconds later.',
        ko: '실제 클라이언트는 두 번째 레플리카가 아직 시작하는 중에 끝났어요. 그 레플리카도 몇 초 뒤에 정상으로 떴어요.',
      },
    },
    {
      steps: ['restless'],
      matching: /^\$ docker service update --health-start-period/,
      outcome: true,
      reason: {
        en: 'The tasks were failing all the time, and on the real swarm one ended just as the update began, so the client reported a pause. Both replicas still became healthy.',
        ko: '태스크가 계속 실패하던 중이라, 실제 스웜에서는 업데이트가 시작되자마자 하나가 끝나서 클라이언트가 일시 중지됐다고 알렸어요. 그래도 레플리카 2개는 모두 정상으로 떴어요.',
      },
    },
    {
      steps: ['falls-ill'],
      matching: /^\$ docker service ps web$/,
      reason: {
        en: 'The history of the rolled-back release differs in one stopped task, which has the old image on the real swarm and the broken one in the emulator.',
        ko: '롤백된 배포의 이력에서 종료된 태스크 하나가 달라요. 실제 스웜에서는 이전 이미지이고, 에뮬레이터에서는 문제가 있는 이미지예요.',
      },
    },
  ],
  stacks: [
    {
      steps: ['release'],
      matching: /^\$ docker stack ps shop$/,
      reason: {
        en: 'The list was printed in the middle of the update, so how far a slot had got depends on the exact moment.',
        ko: '업데이트 도중에 조회한 목록이라, 슬롯의 교체가 어디까지 진행됐는지는 조회한 순간에 따라 달라요.',
      },
    },
  ],
  secrets: [{ steps: ['inside'], matching: /ls -l/, reason: busyBox('ls') }],
  volumes: [
    { steps: ['run-v'], matching: /ubuntu:14.04 ls /, outcome: true, reason: busyBox('ls') },
    { steps: ['mount'], matching: /docker volume prune/, reason: otherImages },
    { steps: ['mount', 'pin'], matching: /\$NODE 'docker volume ls'|\$BEFORE$/, reason: otherNodes },
  ],
  ingress: [
    {
      steps: ['empty-node'],
      matching: /^\$ docker service ls$/,
      reason: {
        en: "The recorder's stand-in for the image stops at once, whereas the lab's takes a few seconds, during which its tasks are still counted.",
        ko: '기록에 쓴 대체 이미지는 바로 종료되지만, 실습의 이미지는 종료하는 데 몇 초가 걸려서 그동안 태스크 수에 포함돼요.',
      },
    },
  ],
  'overlay-networks': [
    { steps: ['cards'], matching: /ip route$/, reason: busyBox('ip') },
    {
      steps: ['attach'],
      matching: /docker network inspect/,
      reason: otherNodes,
    },
    {
      steps: ['two-networks'],
      matching: /wget -T 3/,
      outcome: true,
      reason: {
        en: "The recorder's gateway has no route to the outside, so the request to the other network failed at once instead of timing out.",
        ko: '기록 환경의 게이트웨이에는 바깥으로 가는 경로가 없어서, 다른 네트워크로 보낸 요청이 시간 초과 없이 바로 실패했어요.',
      },
    },
  ],
  nodes: [
    { steps: ['leave'], matching: /^\$ for s in /, reason: justBack },
    {
      steps: ['pause', 'drain', 'return'],
      matching: /uniq -c \| sed|^\$ docker node ps swarm-worker1$/,
      reason: {
        en: 'Two equally loaded nodes share seven tasks. The real swarm gives the extra one to either, usually swarm-worker1. The emulator always gives it to the node that joined first.',
        ko: '조건이 같은 노드 2대가 태스크 7개를 나눠 맡아요. 실제 스웜은 남는 하나를 어느 쪽에든 배치하지만 대개 swarm-worker1을 골라요. 에뮬레이터는 항상 먼저 참여한 노드를 골라요.',
      },
    },
  ],
  placement: [{ steps: ['spread'], matching: /docker service ps .*wide/, reason: otherNodes }],
  jobs: [{ steps: ['schedule'], matching: /docker service scale db=0; sleep/, reason: shorterCountdown }],
  quorum: [
    {
      steps: ['rebuild'],
      matching: /docker info/,
      reason: {
        en: "The recorder's kernel has no cpuset support, so docker info also printed a warning about that.",
        ko: '기록용 커널이 cpuset을 지원하지 않아서 docker info가 경고를 하나 더 출력했어요.',
      },
    },
  ],
  operations: [
    {
      steps: ['logs', 'locked'],
      matching: /docker service (ps web$|ls)/,
      reason: {
        en: "The recorder's hosts are slow to start containers, so a replacement task was still starting when the list was printed.",
        ko: '기록용 호스트는 컨테이너를 띄우는 데 오래 걸려서, 목록을 조회했을 때 교체된 태스크가 아직 시작하는 중이었어요.',
      },
    },
    {
      steps: ['logs'],
      matching: /service logs --tail/,
      reason: {
        en: 'For a failed request, nginx writes one line to standard output and one to standard error. The real engine logged them in the opposite order, so --tail selected other lines.',
        ko: '요청이 실패하면 nginx는 표준 출력과 표준 오류에 한 줄씩 남겨요. 실제 엔진은 이 두 줄을 반대 순서로 기록해서, --tail이 고른 줄이 달랐어요.',
      },
    },
    { steps: ['autolock'], matching: /docker service ls/, reason: justBack },
    {
      steps: ['history'],
      matching: /^\$ docker info$/,
      reason: {
        en: "docker info describes the host, and the recorder's hosts differ from the lab's, for example in their number of images.",
        ko: 'docker info는 호스트 정보를 보여 주는데, 기록용 호스트는 이미지 수 같은 것이 실습 호스트와 달라요.',
      },
    },
  ],
  'front-door': [
    {
      steps: ['proxy', 'port-missing'],
      matching: /docker service logs/,
      reason: {
        en: 'On a worker, the proxy retries after random pauses, and logs one more error when it is stopped, so the last lines of its log differ.',
        ko: '워커에 뜬 프록시는 무작위 간격으로 재시도하고 종료될 때 오류를 하나 더 남겨서, 로그의 마지막 줄이 달라요.',
      },
    },
    { steps: ['release'], matching: /^\$ docker service update --image/, reason: shorterCountdown },
    {
      steps: ['release'],
      matching: /docker service logs|^\$ sort -u statuses$/,
      reason: {
        en: 'How many requests fail during the first release depends on timing. On the real swarm, some got a 504 instead of a 502. The real Traefik also logs HTTP/2, and calls the router websecure-shop rather than shop.',
        ko: '첫 배포에서 실패하는 요청 수는 타이밍에 따라 달라요. 실제 스웜에서는 502 대신 504를 받은 요청도 있었어요. 또 실제 Traefik은 로그에 HTTP/2를 남기고, 라우터 이름을 shop이 아니라 websecure-shop으로 적어요.',
      },
    },
    {
      steps: ['tls'],
      matching: /^\$ curl -iL /,
      reason: {
        en: 'The real curl and Traefik use HTTP/2 over TLS, so the headers look different. The emulator always uses HTTP/1.1.',
        ko: '실제 curl과 Traefik은 TLS 연결에서 HTTP/2를 쓰기 때문에 헤더 모양이 달라요. 에뮬레이터는 항상 HTTP/1.1을 써요.',
      },
    },
  ],
  containers: [
    {
      steps: ['exec', 'second'],
      matching: /^\$ docker exec web2? ls$/,
      reason: {
        en: "The recorder's nginx image isn't the official one, so it has other folders.",
        ko: '기록용 nginx 이미지는 공식 이미지가 아니라서 들어 있는 폴더가 달라요.',
      },
    },
    {
      steps: ['logs'],
      matching: /^\$ docker logs db$/,
      reason: {
        en: "A script of ours starts the recorder's PostgreSQL, and prints only the first line of this error.",
        ko: '기록용 PostgreSQL은 직접 만든 스크립트로 시작하는데, 이 스크립트는 오류의 첫 줄만 출력해요.',
      },
    },
  ],
  'shop-servers': [
    {
      steps: [''],
      matching: /^\$ docker run -d --name shop /,
      reason: {
        en: "The recorder's hosts already had the shop's image, so they didn't download it.",
        ko: '기록용 호스트에는 쇼핑몰 이미지가 이미 있어서 내려받지 않았어요.',
      },
    },
  ],
  'compose-to-swarm': [
    {
      steps: ['meet'],
      matching: /^\$ curl -s office$/,
      reason: {
        en: 'An order comes in every five seconds, so their number depends on the moment of the request.',
        ko: '주문이 5초마다 들어오기 때문에, 주문 건수는 요청한 순간에 따라 달라요.',
      },
    },
    { steps: ['image', 'release', 'on-your-own'], matching: /^\$ docker build/, reason: noBuildx },
    { steps: ['image', 'release', 'on-your-own'], matching: /^\$ docker push/, reason: otherLayers },
    { steps: ['quotes', 'data', 'on-your-own'], matching: /^\$ sh deploy.sh$/, reason: waitingOrder },
    {
      steps: ['cut-over'],
      matching: /docker compose stop/,
      reason: {
        en: 'The recorder has a newer Compose than the emulated 2.36, which prints one space less before a state.',
        ko: '기록에 쓴 Compose는 에뮬레이션한 2.36보다 새 버전이라, 상태 앞의 공백을 한 칸 덜 출력해요.',
      },
    },
  ],
  'shop-payments': [{ steps: ['connect'], matching: /^\$ docker stack deploy --detach=false/, reason: waitingOrder }],
  'shop-vacation': [{ steps: ['prepare'], matching: /^\$ docker stack deploy --detach=false/, reason: waitingOrder }],
  'shop-production': [
    {
      steps: ['proxy', 'alert', 'backup', 'finale'],
      matching: /^\$ docker stack deploy --detach=false/,
      reason: waitingOrder,
    },
    {
      steps: ['finale'],
      matching: /docker service ls/,
      reason: {
        en: "On the real swarm, the proxy's tasks on the small managers were still starting after 20 seconds.",
        ko: '실제 스웜에서는 20초가 지나도 작은 매니저의 프록시 태스크가 아직 시작 중이었어요.',
      },
    },
  ],
  delivery: [
    {
      steps: ['who-pulls'],
      matching: /^\$ curl --cacert registry\/crt https/,
      reason: {
        en: "The real registry's refusal also says which access was asked for. The emulator's leaves that detail empty.",
        ko: '실제 레지스트리는 요청을 거부하면서 어떤 권한이 필요한지도 알려 줘요. 에뮬레이터는 그 항목을 비워 둬요.',
      },
    },
    { steps: ['same-tag'], matching: /docker images --digests/, reason: otherImages },
    { steps: ['push', 'on-your-own'], matching: /^\$ docker push/, reason: otherLayers },
    {
      steps: ['push', 'verdict', 'same-tag', 'on-your-own'],
      matching: /docker build/,
      reason: noBuildx,
    },
  ],
  upgrades: [
    {
      steps: ['backup'],
      matching: /tar -tzf/,
      reason: {
        en: 'The real tar lists the files in the order in which the disk returns them, whereas the emulator sorts them.',
        ko: '실제 tar는 디스크에서 읽은 순서대로 파일을 나열하고, 에뮬레이터는 이름순으로 나열해요.',
      },
    },
    { steps: ['backup'], matching: /docker service ps/, reason: justBack },
  ],
  watching: [
    {
      steps: ['metrics'],
      matching: /promtool query/,
      reason: {
        en: 'The real Prometheus waits up to 20 seconds before it first scrapes a target, so one target was still missing. The emulator scrapes at once.',
        ko: '실제 Prometheus는 첫 수집까지 최대 20초를 기다려서 대상 하나가 아직 나오지 않았어요. 에뮬레이터는 바로 수집해요.',
      },
    },
    { steps: ['clean'], matching: /docker system df$|grep reclaimed$/, reason: otherImages },
    {
      steps: ['notify', 'silent'],
      matching: /^\$ docker stack deploy/,
      reason: {
        en: "Docker goes through a stack's services in an order that varies from run to run.",
        ko: 'Docker가 스택의 서비스를 처리하는 순서는 실행할 때마다 달라요.',
      },
    },
  ],
  'network-faults': [
    {
      steps: ['dns'],
      matching: /seq 10/,
      reason: {
        en: 'Two services answer to the name, and which of them gets each request is a matter of chance.',
        ko: '두 서비스가 같은 이름에 응답하는데, 각 요청이 어느 쪽으로 갈지는 매번 달라요.',
      },
    },
    {
      steps: ['on-your-own'],
      matching: /wget/,
      outcome: true,
      reason: {
        en: 'The name had not returned 15 seconds after port 7946 was opened. Real nodes can take up to a minute to exchange their names again, while emulated ones do it at once.',
        ko: '7946번 포트를 열고 15초가 지나도 이름이 조회되지 않았어요. 실제 노드는 이름을 다시 주고받는 데 1분까지 걸리기도 하지만, 에뮬레이터에서는 바로 돼요.',
      },
    },
  ],
  'voting-app': [
    {
      steps: ['secret'],
      matching: /psql/,
      reason: {
        en: "After an error, the real psql also repeats the statement and points at the mistake. The emulator's prints only the error.",
        ko: '실제 psql은 오류가 나면 문장을 다시 보여 주면서 틀린 위치를 표시해요. 에뮬레이터는 오류 메시지만 출력해요.',
      },
    },
    {
      steps: ['vote'],
      matching: /service logs app_worker$/,
      reason: {
        en: 'The script that stood in for worker logs fewer lines.',
        ko: 'worker를 대신한 스크립트는 로그를 더 적게 남겨요.',
      },
    },
    {
      steps: ['storm'],
      matching: /grep title; done$/,
      outcome: true,
      reason: {
        en: "The task of result had been on a host that lost power, and its replacement hadn't started yet, so that page didn't answer.",
        ko: 'result의 태스크가 전원이 꺼진 호스트에 있었고 새 태스크는 아직 뜨기 전이어서, 그 페이지는 응답하지 않았어요.',
      },
    },
  ],
  'common-errors': [
    { steps: ['no-such-image'], matching: /docker build/, reason: noBuildx },
    {
      steps: ['no-such-image'],
      matching: /docker push/,
      reason: {
        en: "The recorder's image has other layers than the lab's, so its manifest has another size.",
        ko: '기록용 이미지는 레이어가 실습의 이미지와 달라서 매니페스트 크기도 달라요.',
      },
    },
    { steps: ['non-zero-exit'], matching: /docker service ps/, reason: crashLoop },
    {
      steps: ['non-zero-exit'],
      matching: /docker service logs/,
      reason: {
        en: "The recorder's entrypoint for PostgreSQL is a script of ours, which prints only the first line of the error.",
        ko: '기록용 PostgreSQL 이미지의 엔트리포인트는 직접 만든 스크립트라서, 오류의 첫 줄만 출력해요.',
      },
    },
    {
      steps: ['out-of-sequence'],
      matching: /& docker service update/,
      outcome: true,
      reason: {
        en: 'The error needs two updates to overlap. On the real swarm, the first had finished before the second began, so both succeeded.',
        ko: '두 업데이트가 겹쳐야 나는 오류예요. 실제 스웜에서는 첫 번째가 끝난 뒤에 두 번째가 시작돼서 둘 다 성공했어요.',
      },
    },
    { steps: ['not-attachable'], matching: /toolbox nc -zv/, outcome: true, reason: noPortScan },
  ],
  diagnosis: [
    {
      steps: ['inside'],
      matching: /docker service logs db$/,
      reason: {
        en: 'The recorder has Redis 7.0, whose log differs from that of the version in the lab.',
        ko: '기록에 쓴 Redis 7.0은 실습의 버전과 로그가 달라요.',
      },
    },
    { steps: ['inside'], matching: /nc -zv/, outcome: true, reason: noPortScan },
  ],
  'one-port-three-hosts': [
    {
      steps: ['repair'],
      matching: /^\$ docker service update --publish-rm/,
      outcome: true,
      reason: {
        en: 'One new task failed on the real swarm, so the client reported a pause. The service still ended up with four tasks, and answered on every node.',
        ko: '실제 스웜에서는 새 태스크 하나가 실패해서 클라이언트가 업데이트가 일시 중지됐다고 알렸어요. 그래도 태스크 4개가 모두 떴고, 모든 노드에서 응답했어요.',
      },
    },
  ],
  'no-way-back': [
    {
      steps: ['repair'],
      matching: /^\$ docker service ps web$/,
      reason: crashLoop,
    },
  ],
};
