import {
  confirmed,
  conv,
  defineLesson,
  each,
  managers,
  never,
  node,
  otherLeader,
  ready,
  role,
  secret,
  type Action,
  type Command,
  type Predicate,
} from '../../src/lessons/index.ts';
import { backedUp } from '../../src/lessons/predicates/backup.ts';

const at = (host: string, line: string): Command => ({ host, line });
const [first, second, third, worker] = ['swarm-manager', 'swarm-manager2', 'swarm-manager3', 'swarm-worker1'];
const hosts = { [first]: 101, [second]: 104, [third]: 105, [worker]: 102 };

const stop = 'systemctl stop docker docker.socket';
const start = 'systemctl start docker';
const pack = 'tar -C /var/lib/docker -czf swarm.tgz swarm';
const keep = 'scp swarm.tgz swarm-worker1:/backup/';
const saved = backedUp('backups', '/swarm.tgz', '/backup/swarm.tgz');

/**
 * Archives can have other paths in them than the one of the text, which is unpacked in /var/lib/docker. The next steps do not
 * look at the archive, so that it leaves the volume.
 */
const repack =
  'cd $(mktemp -d); tar -xf /backup/swarm.tgz; rm /backup; mkdir /backup; ' +
  'tar -C $(dirname $(find . -type d -name swarm)) -czf /backup/swarm.tgz swarm; docker volume rm backups';

const fetch = 'scp swarm-worker1:/backup/swarm.tgz .';
const unpack = `${stop}; tar -C /var/lib/docker -xzf swarm.tgz; ${start}`;
const renew = 'docker swarm init --force-new-cluster --advertise-addr 192.168.99.101';

const packages = 'apt-get install -y docker-ce=5:28.2.2* docker-ce-cli=5:28.2.2*';
const take = (host: string, availability: 'active' | 'drain'): string =>
  `docker node update --availability ${availability} ${host}`;
/** What learners do for one node, as a script. */
const script = `${take('$1', 'drain')}
ssh $1 '${packages}'
# Wait until the swarm has a leader and the node is back.
until docker node ls 2>/dev/null | grep -q "$1  *Ready"; do sleep 2; done
${take('$1', 'active')}
`;
const upgrade = (host: string): readonly Action[] => [take(host, 'drain'), at(host, packages), take(host, 'active')];

/** The engines of these hosts have the latest version. */
const upgraded = (...names: readonly string[]): Predicate => ({
  name: `engine(${names.join()})=28.2.2`,
  words: {
    ko: names.length > 1 ? '나머지 엔진도 모두 28.2.2' : `\`${names.join()}\`의 엔진은 28.2.2`,
    en: names.length > 1 ? 'All other engines are 28.2.2' : `The engine of \`${names.join()}\` is 28.2.2`,
  },
  begin:
    () =>
    ({ now }) => {
      const nodes = Object.values(now.swarm?.nodes ?? {}).filter(({ state }) => state === 'ready');
      const old = names.find((name) => nodes.find(({ hostname }) => hostname === name)?.engineVersion !== undefined);
      return old === undefined
        ? { met: true }
        : {
            met: false,
            message: { ko: `${old}의 엔진이 아직 27.5.1이에요.`, en: `The engine of ${old} is still 27.5.1.` },
          };
    },
});

const twoStopped: Predicate = {
  name: 'stopped(managers)>=2',
  begin:
    () =>
    ({ now }) => {
      const stopped = [first, second, third].filter((name) => now.hosts[name]?.engine !== 'running');
      const message = { ko: '매니저의 과반이 실행 중이에요.', en: 'A majority of the managers is running.' };
      return stopped.length >= 2 ? { met: true } : { met: false, message };
    },
};

/** Stopping the leader always costs an election, so the check allows one. Only the loss of the quorum can be avoided. */
const noGap = never(twoStopped, { ko: '매니저 2대가 동시에 멈춘 상황', en: 'two managers stopped at the same time' });

/** Tasks count only where they can be reached: for a while, a restored swarm takes lost nodes for running. */
const alive: Predicate = {
  name: 'alive(web,4)',
  words: { ko: 'Ready 노드에서 `web`의 태스크 4개가 실행 중', en: '4 tasks of `web` are running on Ready nodes' },
  begin:
    () =>
    ({ now }) => {
      const { nodes = {}, tasks = {} } = now.swarm ?? {};
      const running = Object.values(tasks).filter(
        ({ serviceName, state, desiredState, nodeId }) =>
          serviceName === 'web' &&
          state === 'running' &&
          desiredState === 'running' &&
          nodes[nodeId]?.state === 'ready',
      ).length;
      const message = {
        ko: `Ready 노드에서 web의 태스크 ${running}개가 실행 중이에요. 4개여야 해요.`,
        en: `Tasks of web that run on Ready nodes: ${running} of 4.`,
      };
      return running === 4 ? { met: true } : { met: false, message };
    },
};

export default defineLesson({
  id: 'upgrades',
  number: 27,
  title: { ko: '백업, 복구, 업그레이드', en: 'Back up, restore, upgrade' },
  minutes: 15,
  start: {
    hosts: Object.entries(hosts).map(([name, n]) => ({ name, address: `192.168.99.${n}`, engine: '27.5.1' })),
    swarm: Object.keys(hosts),
  },
  setup: [
    // The lab's view has the files of volumes, longer ones only with this label.
    at(worker, 'docker volume create --label shown=20000 backups; ln -s /var/lib/docker/volumes/backups/_data /backup'),
    // Another manager becomes the leader.
    stop,
    { until: otherLeader(first) },
    start,
    { until: ready(4) },
    'echo s3cret | docker secret create key -',
    'docker service create -d --name web --replicas 4 --secret key -p 80:80 demo/web:1.0',
    { until: conv('web', 4) },
    { until: managers(3) },
  ],
  steps: [
    {
      id: 'backup',
      title: { ko: '매니저의 상태를 백업해요', en: "Back up the managers' state" },
      goal: {
        ko: '매니저 한 대의 상태를 `swarm-worker1`의 `/backup/swarm.tgz`에 저장해요.',
        en: 'Save the state of a manager as `/backup/swarm.tgz` on `swarm-worker1`.',
      },
      checks: [saved, confirmed(managers(3)), noGap],
      hint: {
        ko: '엔진을 멈추고 `/var/lib/docker/swarm`을 묶은 다음, 엔진을 다시 시작하고 파일을 옮겨요.',
        en: 'Stop the engine, pack `/var/lib/docker/swarm`, start the engine again, and copy the archive.',
      },
      solution: ['docker node ls', `${stop}; ${pack}; ${start}`, keep],
      alternatives: [
        [at(third, `${stop}; tar -C /var/lib/docker -cz swarm | ssh ${worker} 'cat > /backup/swarm.tgz'; ${start}`)],
        [`${stop}; tar -czf swarm.tgz /var/lib/docker/swarm; ${start}; ${keep}`],
      ],
      nearMisses: [
        {
          actions: [pack, keep],
          unmet: saved.name,
          message: {
            ko: '엔진이 실행 중일 때 복사했어요. 쓰던 파일이 깨졌을 수 있으니 엔진을 멈추고 다시 하세요.',
            en: 'The engine was running while you packed this, so files may be torn. Stop it and pack them again.',
          },
        },
        { actions: [`${stop}; ${pack}`, keep], unmet: 'mgrs=3' },
        { actions: ['tar -C /etc -czf swarm.tgz docker', keep], unmet: saved.name },
        { actions: [at(worker, `${stop}; ${pack}; mv swarm.tgz /backup/; ${start}`)], unmet: saved.name },
      ],
      predictions: {
        'one-stops': {
          question: {
            ko: '복사하는 동안 `swarm-manager`의 엔진을 멈춰요. 스웜은 어떻게 될까요?',
            en: 'You stop the engine of `swarm-manager` for the copy. What happens to the swarm?',
          },
          options: {
            halts: { ko: '엔진을 다시 켤 때까지 배포할 수 없어요', en: "It can't deploy until the engine is back" },
            goes: { ko: '남은 매니저 2대가 계속 관리해요', en: 'The other two managers carry on' },
            leaves: { ko: '이 매니저가 스웜에서 나가요', en: 'This manager leaves the swarm' },
          },
          answer: 'goes',
          reason: {
            ko: '3대 중 2대면 과반이에요. 이 매니저는 리더가 아니라서 새 리더가 뽑힐 때까지 기다릴 일도 없어요.',
            en: 'Two of three are a majority. And since it is not the leader, no election is needed.',
          },
        },
      },
    },
    {
      id: 'disaster',
      title: { ko: '매니저를 모두 잃고 복구해요', en: 'Lose all managers, and recover' },
      goal: {
        ko: '백업으로 스웜을 되살려 `web`의 태스크 4개를 다시 실행해요.',
        en: 'Bring the swarm back from the backup, with four tasks of `web`.',
      },
      setup: [
        at(worker, repack),
        // The tasks of the engine that was stopped are replaced.
        'sleep 15',
        { until: conv('web', 4) },
        ...[third, second, first].map((host) => at(host, 'docker swarm leave --force')),
        { type: 'power', host: second, on: false },
        { type: 'power', host: third, on: false },
        `${stop}; rm -rf /var/lib/docker swarm.tgz; ${start}`,
      ],
      checks: [role(first, 'manager'), node(worker, 'STATUS', 'ready'), secret('key'), alive],
      hint: {
        ko: '엔진을 멈춘 채 백업을 풀고, 다시 시작한 다음 `--force-new-cluster`로 혼자 리더가 되게 해요.',
        en: 'Unpack the backup while the engine is stopped. Then let `--force-new-cluster` make this manager the only one.',
      },
      solution: [fetch, unpack, renew],
      alternatives: [
        [
          stop,
          `ssh ${worker} cat /backup/swarm.tgz | tar -C /var/lib/docker -xz`,
          start,
          'docker swarm init --force-new-cluster',
        ],
      ],
      nearMisses: [
        { actions: [fetch, unpack], unmet: alive.name },
        { actions: ['docker swarm init --advertise-addr 192.168.99.101'], unmet: alive.name },
      ],
      expects: [
        { at: 'start', run: 'docker node ls', stderr: 'This node is not a swarm manager.', exit: 1 },
        { at: 'start', run: `curl -s ${worker}`, stdout: 'web 1.0 ' },
        {
          at: 'start',
          run: `${fetch}; ${unpack}; docker node ls`,
          stderr: 'The swarm does not have a leader.',
          exit: 1,
        },
      ],
      predictions: {
        'workers-return': {
          question: {
            ko: '`swarm-manager`는 주소만 같은 새 서버예요. 백업을 복구하면 `swarm-worker1`은 어떻게 될까요?',
            en: '`swarm-manager` is a new machine with the old address. What happens to `swarm-worker1` after the restore?',
          },
          options: {
            joins: { ko: '새 토큰으로 다시 참가시켜야 해요', en: 'It has to join again with a new token' },
            returns: { ko: '저절로 돌아와요', en: 'It comes back by itself' },
            restarts: { ko: '태스크가 모두 종료돼요', en: 'All its tasks are stopped' },
          },
          answer: 'returns',
          reason: {
            ko: '워커는 매니저의 주소로 계속 연결해 보고, 인증서도 백업 속의 CA가 발급한 것이라 그대로 통해요.',
            en: 'It keeps trying the addresses of its managers, and the backup holds the CA that signed its certificate.',
          },
        },
      },
    },
    {
      id: 'roll',
      title: { ko: '첫 번째 매니저를 업그레이드해요', en: 'Upgrade the first manager' },
      goal: {
        ko: '`swarm-manager2`의 엔진을 28.2.2로 올리고 다시 태스크를 받게 해요.',
        en: 'Upgrade `swarm-manager2` to 28.2.2, and let it take tasks again.',
      },
      setup: [
        { type: 'power', host: second, on: true },
        { type: 'power', host: third, on: true },
        'sleep 10',
        "docker node rm --force $(docker node ls --format '{{.Status}} {{.ID}}' | grep -v Ready | cut -d' ' -f2)",
        ...[second, third].map((host) => at(host, 'docker swarm join --token {manager-token} 192.168.99.101:2377')),
        { until: managers(3) },
        { until: conv('web', 4) },
      ],
      checks: [upgraded(second), node(second, 'AVAILABILITY', 'active'), managers(3), noGap],
      hint: {
        ko: '`docker node ls`의 ENGINE VERSION 열에서 버전을 볼 수 있어요. 비운 노드는 `active`로 되돌리세요.',
        en: 'ENGINE VERSION in `docker node ls` shows the version. A drained node takes tasks again once it is `active`.',
      },
      solution: upgrade(second),
      alternatives: [[at(second, 'apt-get upgrade -y')]],
      nearMisses: [
        { actions: upgrade(second).slice(0, 2), unmet: `node(${second},active)` },
        { actions: upgrade(third), unmet: upgraded(second).name },
        {
          actions: [
            at(second, `(sleep 1; ${stop}; sleep 20; apt-get upgrade -y) > /dev/null 2>&1 &`),
            at(third, `${stop}; sleep 25; ${start}`),
            'sleep 30',
          ],
          unmet: noGap.name,
        },
      ],
      expects: [{ at: 'start', run: 'docker node ls', stdout: '27.5.1' }],
      predictions: {
        'two-at-once': {
          question: {
            ko: '시간을 아끼려고 매니저 3대 중 2대를 동시에 올리면 어떻게 될까요?',
            en: 'To save time, you upgrade two of the three managers at once. What happens?',
          },
          options: {
            fine: { ko: '한 대가 남아 있으니 괜찮아요', en: 'One is left, so nothing' },
            quorum: { ko: '그동안 스웜을 바꿀 수 없어요', en: "The swarm can't be changed meanwhile" },
            lost: { ko: '서비스가 모두 멈춰요', en: 'All services stop' },
          },
          answer: 'quorum',
          reason: {
            ko: '남은 한 대는 과반이 아니라서 리더가 될 수 없어요. 실행 중인 태스크는 그대로예요.',
            en: 'The one that is left is no majority, so there is no leader. Running tasks go on.',
          },
        },
      },
    },
    {
      id: 'on-your-own',
      own: true,
      title: { ko: '나머지도 올리고 일을 다시 나눠요', en: 'Upgrade the rest, and share out the work' },
      goal: {
        ko: '모든 엔진을 28.2.2로 올리고, 모든 노드에서 `web`을 실행해요.',
        en: 'Upgrade all engines to 28.2.2, then run `web` on every node.',
      },
      setup: [{ type: 'file.write', host: first, path: '/root/upgrade.sh', content: script }],
      checks: [upgraded(first, third, worker), managers(3), noGap, ready(4), each('web', 1), conv('web', 4)],
      hint: {
        ko: '비웠던 노드에는 태스크가 저절로 돌아오지 않아요. 어떤 옵션이 태스크를 새로 배치했나요?',
        en: 'Tasks do not return to a node that was drained. Which option places them anew?',
      },
      solution: [
        ...[third, first, worker].map((host) => `sh upgrade.sh ${host}`),
        'sleep 10',
        'docker service update --force web',
      ],
      alternatives: [
        [
          ...[worker, third, first].flatMap((host) => [at(host, 'apt-get upgrade -y'), 'sleep 30']),
          'docker service scale web=0',
          'docker service scale web=4',
        ],
      ],
      nearMisses: [
        { actions: [third, first, worker].map((host) => `sh upgrade.sh ${host}`), unmet: 'each(web)>=1' },
        { actions: ['docker service update --force web'], unmet: upgraded(first, third, worker).name },
      ],
    },
  ],
});
