import type { Text } from '../../i18n/text.ts';

/** A term of Docker Swarm, and what it means in two sentences at most. */
export interface Term {
  id: string;
  word: Text;
  means: Text;
}

type Entry = readonly [id: string, ko: string, en: string, meansKo: string, meansEn: string];

const entries: readonly { id: string; title: Text; terms: readonly Entry[] }[] = [
  {
    id: 'about-containers',
    title: { ko: '컨테이너', en: 'Containers' },
    terms: [
      [
        'image',
        '이미지',
        'image',
        '프로그램과 실행에 필요한 파일을 묶은 읽기 전용 패키지예요. 이미지 하나로 컨테이너를 몇 개든 띄울 수 있어요.',
        'A read-only package of a program and the files it needs. You can start any number of containers from one image.',
      ],
      [
        'container',
        '컨테이너',
        'container',
        '이미지로 실행한 프로그램이에요. 파일과 네트워크가 호스트나 다른 컨테이너와 분리돼 있어요.',
        'A program started from an image. Its files and network are separate from those of its host and of other containers.',
      ],
    ],
  },
  {
    id: 'about-clusters',
    title: { ko: '클러스터', en: 'The cluster' },
    terms: [
      [
        'swarm',
        '스웜',
        'swarm',
        'Docker 엔진 여러 개를 묶은 클러스터예요. 원하는 상태를 적어 두면 그 상태를 유지해요.',
        'Docker Engines joined into one cluster. You tell it the state you want, and it keeps that state.',
      ],
      [
        'node',
        '노드',
        'node',
        '스웜에 참가한 Docker 엔진 하나예요. 보통 서버 한 대에 하나씩 있어요.',
        'One Docker Engine that has joined the swarm, usually one per machine.',
      ],
      [
        'manager',
        '매니저',
        'manager',
        '클러스터의 상태를 저장하고 `docker service` 같은 관리 명령을 처리하는 노드예요. 태스크도 실행해요.',
        'A node that stores the state of the cluster and handles management commands. It also runs tasks.',
      ],
      [
        'worker',
        '워커',
        'worker',
        '매니저가 배치한 태스크를 실행하는 노드예요. 클러스터를 관리하지는 않아요.',
        "A node that runs the tasks managers assign to it. It doesn't manage the cluster.",
      ],
      [
        'leader',
        '리더',
        'leader',
        '매니저 중에서 클러스터의 상태를 바꾸는 한 대예요. 응답하지 않으면 나머지 매니저가 새로 뽑아요.',
        'The one manager that makes changes to the cluster. If it stops responding, the others elect a new one.',
      ],
      [
        'quorum',
        '쿼럼(정족수)',
        'quorum',
        '클러스터를 바꾸려면 응답해야 하는 매니저의 과반수예요. 매니저가 3대면 2대예요.',
        'The majority of managers that must be available to change the cluster: two out of three.',
      ],
      [
        'raft',
        'Raft',
        'Raft',
        '여러 매니저가 같은 데이터를 같은 순서로 저장하게 하는 합의 알고리즘이에요.',
        'The consensus algorithm that keeps the same data, in the same order, on every manager.',
      ],
      [
        'join-token',
        '참가 토큰',
        'join token',
        '노드를 스웜에 참가시킬 때 쓰는 비밀 값이에요. 워커 토큰과 매니저 토큰이 따로 있어요.',
        'The secret needed to join a node to the swarm. There is one for workers and one for managers.',
      ],
      [
        'heartbeat',
        '하트비트',
        'heartbeat',
        '노드가 살아 있다고 5초마다 매니저에 보내는 신호예요. 세 번 연속 오지 않으면 매니저가 그 노드를 Down으로 바꿔요.',
        'The signal that a node sends to a manager every five seconds. After three are missed, the managers mark the node as Down.',
      ],
      [
        'autolock',
        '자동 잠금',
        'autolock',
        '매니저에 저장된 데이터를 키로 잠그는 설정이에요. 매니저를 재시작하면 키를 입력해야 해요.',
        'Locks the data stored on managers. When a manager restarts, you have to enter the key.',
      ],
    ],
  },
  {
    id: 'about-services',
    title: { ko: '서비스와 태스크', en: 'Services and tasks' },
    terms: [
      [
        'service',
        '서비스',
        'service',
        '어떤 이미지를 몇 개, 어떤 설정으로 실행할지 정해 둔 거예요.',
        'A definition of what you want to run: which image, how many, and with which settings.',
      ],
      [
        'task',
        '태스크',
        'task',
        '서비스를 실행하는 단위예요. 컨테이너 하나를 실행하고, 끝나면 재시작하지 않고 새 태스크로 대체돼요.',
        'One attempt to run a part of a service. It runs one container; once it ends, a new task replaces it.',
      ],
      [
        'slot',
        '슬롯',
        'slot',
        '복제 모드 서비스에서 태스크마다 붙는 번호예요. 태스크가 죽으면 새 태스크가 같은 슬롯을 이어받아요.',
        'The number of a task in a replicated service. When the task dies, a new one takes over its slot.',
      ],
      [
        'replica',
        '레플리카',
        'replica',
        '한 서비스에서 똑같이 실행되는 태스크 하나하나를 말해요.',
        'One of the identical tasks of a service.',
      ],
      [
        'replicated',
        '복제 모드',
        'replicated mode',
        '정한 수만큼 태스크를 실행하는 서비스 모드예요. 기본값이에요.',
        'The service mode that runs the number of tasks you ask for. It is the default.',
      ],
      [
        'global',
        '글로벌 모드',
        'global mode',
        '조건에 맞는 모든 노드에서 태스크를 하나씩 실행하는 서비스 모드예요.',
        'The service mode that runs one task on every eligible node.',
      ],
      [
        'job',
        '잡',
        'job',
        '일회성 작업을 실행하는 서비스예요. 정한 횟수만큼 완료하면 더 실행하지 않아요.',
        'A service for one-off work. After the number of completions you ask for, it runs no more.',
      ],
      [
        'global-job',
        '글로벌 잡',
        'global job',
        '조건에 맞는 모든 노드에서 한 번씩 실행하는 잡이에요.',
        'A job that runs once on every eligible node.',
      ],
      [
        'desired-state',
        '원하는 상태',
        'desired state',
        '무엇을 몇 개 실행할지 서비스에 정해 둔 상태예요. 태스크마다도 있어서 DESIRED STATE 열에 나와요.',
        'What should run, as a service describes it. Each task has one too, under DESIRED STATE.',
      ],
      [
        'current-state',
        '현재 상태',
        'current state',
        '지금 실제로 실행 중인 상태예요. 매니저는 노드가 마지막으로 알린 것만 알아요.',
        'What really runs. The managers only know what the nodes last reported.',
      ],
      [
        'reconcile',
        '조정',
        'reconcile',
        '매니저가 현재 상태를 원하는 상태에 맞추는 일이에요. 다르면 태스크를 새로 만들거나 멈춰요.',
        'What managers do when the current state differs from the desired one: they create or stop tasks until both agree.',
      ],
      [
        'converge',
        '수렴',
        'converge',
        '현재 상태가 원하는 상태와 같아지고 그대로 유지되는 거예요.',
        'Reaching the desired state and staying there.',
      ],
      [
        'rebalance',
        '리밸런싱',
        'rebalancing',
        '한쪽에 몰린 태스크를 여러 노드에 다시 고르게 나누는 일이에요. 스웜이 자동으로 하지는 않아요.',
        "Spreading tasks evenly over the nodes again. A swarm doesn't do this automatically.",
      ],
      [
        'rolling-update',
        '롤링 업데이트',
        'rolling update',
        '태스크를 몇 개씩 차례로 새 버전으로 교체하는 방법이에요.',
        'Replacing the tasks of a service with a new version, a few at a time.',
      ],
      [
        'rollback',
        '롤백',
        'rollback',
        '서비스를 바로 이전 설정으로 되돌리는 일이에요.',
        'Returning a service to its previous settings.',
      ],
      [
        'health-check',
        '헬스 체크',
        'health check',
        '컨테이너가 정상인지 주기적으로 확인하는 명령이에요. 계속 실패하면 태스크가 교체돼요.',
        'A command that regularly tests whether a container works. If it keeps failing, the task is replaced.',
      ],
      [
        'stack',
        '스택',
        'stack',
        '파일 하나에 정의해 한 번에 배포하는 서비스와 네트워크의 묶음이에요.',
        'A group of services and networks defined in one file and deployed together.',
      ],
    ],
  },
  {
    id: 'about-placement',
    title: { ko: '배치', en: 'Placement' },
    terms: [
      [
        'placement',
        '배치',
        'placement',
        '태스크를 어느 노드에서 실행할지 정하는 일이에요.',
        'Deciding which node runs a task.',
      ],
      [
        'constraint',
        '제약 조건',
        'constraint',
        '태스크를 실행할 노드가 꼭 만족해야 하는 조건이에요. 맞는 노드가 없으면 태스크는 Pending 상태로 기다려요.',
        'A condition that a node must meet to run a task. If no node does, the task stays Pending.',
      ],
      [
        'preference',
        '배치 선호',
        'placement preference',
        '라벨 값을 기준으로 태스크를 고르게 나누는 설정이에요. 고르게 나눌 수 없어도 태스크는 실행돼요.',
        "A setting that spreads tasks evenly over the values of a label. If that isn't possible, the tasks run anyway.",
      ],
      [
        'label',
        '라벨',
        'label',
        '노드나 서비스에 붙이는 키와 값이에요.',
        'A key and a value attached to a node, a service or another object.',
      ],
      [
        'reservation',
        '예약',
        'reservation',
        '노드에서 태스크용으로 확보해 두는 CPU와 메모리예요. 스케줄러가 노드를 고를 때 확인해요.',
        'CPU and memory set aside for a task. The scheduler checks it when it chooses a node.',
      ],
      [
        'limit',
        '제한',
        'limit',
        '컨테이너가 쓸 수 있는 CPU와 메모리의 최댓값이에요. 노드를 고를 때는 보지 않아요.',
        'The most CPU and memory a container may use. It plays no part in choosing a node.',
      ],
      [
        'drain',
        '드레인',
        'drain',
        '노드의 태스크를 모두 다른 노드로 옮기고 새 태스크도 받지 않게 하는 설정이에요.',
        'Moves all tasks off a node and gives it no new ones.',
      ],
      [
        'pause',
        '일시 정지',
        'pause',
        '실행 중인 태스크는 그대로 두고 새 태스크만 받지 않게 하는 노드 설정이에요.',
        'Keeps the tasks a node already runs, but gives it no new ones.',
      ],
      [
        'availability',
        '가용성',
        'availability',
        '노드가 태스크를 받을지 관리자가 정하는 값이에요. `active`, `pause`, `drain`이 있어요.',
        'Whether a node may run tasks, as set by an administrator: `active`, `pause` or `drain`.',
      ],
    ],
  },
  {
    id: 'about-networks',
    title: { ko: '네트워크', en: 'Networks' },
    terms: [
      [
        'published-port',
        '공개한 포트',
        'published port',
        '클러스터 밖에서 서비스에 접속할 때 쓰는 포트예요.',
        'A port through which a service can be reached from outside the cluster.',
      ],
      [
        'ingress',
        '인그레스 네트워크',
        'ingress network',
        '공개한 포트로 들어온 연결을 태스크에 전달하는 오버레이 네트워크예요.',
        'The overlay network that carries connections from published ports to tasks.',
      ],
      [
        'routing-mesh',
        '라우팅 메시',
        'routing mesh',
        '어느 노드에 접속해도 공개한 포트로 서비스에 연결해 주는 기능이에요.',
        'The feature that lets you reach a service through its published port on any node.',
      ],
      [
        'overlay',
        '오버레이 네트워크',
        'overlay network',
        '여러 호스트에 있는 컨테이너를 하나로 연결하는 가상 네트워크예요.',
        'A virtual network that connects containers on different hosts.',
      ],
      [
        'vip',
        '가상 IP(VIP)',
        'virtual IP (VIP)',
        '서비스 하나를 대표하는 주소예요. 이 주소로 연결하면 태스크 중 하나로 전달돼요.',
        'One address for a whole service. Each connection to it is passed on to one of the tasks.',
      ],
      [
        'service-discovery',
        '서비스 디스커버리',
        'service discovery',
        '이름만으로 다른 서비스를 찾아 연결하게 해 주는 기능이에요.',
        'Finding and reaching a service by its name.',
      ],
      [
        'dnsrr',
        'DNS 라운드 로빈',
        'DNS round robin',
        'VIP를 쓰지 않고 서비스 이름으로 각 태스크의 주소를 바로 알려 주는 방식이에요.',
        'Instead of a virtual IP, the name of the service resolves to the addresses of its tasks.',
      ],
      [
        'gwbridge',
        'docker_gwbridge',
        'docker_gwbridge',
        '오버레이에 연결된 컨테이너가 클러스터 밖으로 나갈 때 쓰는 브리지 네트워크예요.',
        'The bridge network that containers on an overlay use to reach the outside.',
      ],
    ],
  },
  {
    id: 'about-data',
    title: { ko: '설정과 데이터', en: 'Configuration and data' },
    terms: [
      [
        'secret',
        '시크릿',
        'secret',
        '비밀번호처럼 숨겨야 하는 데이터예요. 그 시크릿을 쓰는 태스크 안에서만 파일로 읽을 수 있어요.',
        'Data that must stay hidden, such as a password. Only the tasks that use it can read it, as a file.',
      ],
      [
        'config',
        '컨피그',
        'config',
        '서비스에 전달하는 설정 파일이에요. 내용을 숨겨 주지는 않아요.',
        'A configuration file passed to services. Its content is not hidden.',
      ],
      [
        'volume',
        '볼륨',
        'volume',
        'Docker가 노드에 저장하고 관리하는 데이터 디렉터리예요. 노드마다 따로 있어요.',
        'A data directory that Docker manages on a node. Each node has its own.',
      ],
      [
        'bind-mount',
        '바인드 마운트',
        'bind mount',
        '노드에 있는 디렉터리나 파일을 컨테이너 안에 그대로 연결하는 방법이에요.',
        'Makes a directory or file of the node available inside a container.',
      ],
    ],
  },
];

/** The glossary, part by part. */
export const glossary: readonly { id: string; title: Text; terms: readonly Term[] }[] = entries.map(
  ({ id, title, terms }) => ({
    id,
    title,
    terms: terms.map(([id, ko, en, meansKo, meansEn]) => ({
      id,
      word: { ko, en },
      means: { ko: meansKo, en: meansEn },
    })),
  }),
);

const byId = new Map(glossary.flatMap(({ terms }) => terms).map((term) => [term.id, term]));

/** @throws Error where the glossary has no such term */
export function termNamed(id: string): Term {
  const term = byId.get(id);
  if (!term) throw new Error(`no term ${id} in src/ui/words/glossary.ts`);
  return term;
}
