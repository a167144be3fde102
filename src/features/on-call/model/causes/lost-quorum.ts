import type { Cause } from '../cause.ts';
import { rejoin } from '../rejoin.ts';
import { remarks } from '../remarks.ts';

const newCluster = 'docker swarm init --force-new-cluster';

export const lostQuorum: Cause = {
  id: 'lost-quorum',
  level: 3,
  isStubborn: true,
  lesson: 'quorum',
  area: 'swarm',
  excludes: 'all',
  details: () => ({
    inject: {
      commands: ['docker node promote {worker} && sleep 5', { host: '{worker}', line: 'docker swarm leave --force' }],
    },
    history: [
      'docker node promote {worker}',
      { host: '{worker}', line: 'docker swarm leave' },
      { host: '{worker}', line: 'docker swarm leave --force' },
    ],
    symptom: { failure: 'refused', extent: 'some' },
    remarks: remarks.maintenance,
    title: {
      en: 'One of two managers left, and the swarm lost its quorum',
      ko: '매니저 두 대 중 한 대가 빠져서 쿼럼을 잃었어요',
    },
    event: {
      en: '{worker} is promoted to a second manager, and then forced to leave the swarm without being demoted first.',
      ko: '{worker|을/를} 두 번째 매니저로 승격했다가, 강등하지 않고 스웜에서 강제로 내보내요.',
    },
    explanation: {
      en: "Managers act only with a majority, and a majority of two is two. {worker} still counted as a member after it left, so {manager} couldn't replace the lost tasks or even let the node join again. Leaving had erased that node's copy of the swarm's state, so the only way back was `--force-new-cluster`, which keeps the services and makes the survivor the only manager.",
      ko: '매니저는 과반수가 있어야 동작하는데, 두 대의 과반수는 두 대예요. {worker|은/는} 떠난 뒤에도 구성원으로 남아 있어서, {manager} 혼자서는 사라진 태스크를 다시 띄울 수도, 노드를 다시 참가시킬 수도 없었어요. 떠난 노드의 스웜 데이터는 이미 지워졌기 때문에, 서비스는 그대로 두고 남은 매니저 한 대로 다시 시작하는 `--force-new-cluster`가 유일한 방법이었어요.',
    },
    prevention: {
      en: 'Run one manager or three, never two. Demote a manager before it leaves.',
      ko: '매니저는 두 대가 아니라 한 대나 세 대로 운영하세요. 매니저를 내보낼 때는 먼저 강등하세요.',
    },
    hints: [
      {
        en: '`docker info` works even when other commands fail. Compare its Swarm section on all three hosts.',
        ko: '다른 명령이 실패해도 `docker info`는 동작해요. 세 호스트에서 Swarm 항목을 비교해 보세요.',
      },
      {
        en: '{worker} was the second manager, and it has left for good. Make {manager} the only manager (see `docker swarm init --help`), then join {worker} again.',
        ko: '두 번째 매니저였던 {worker|이/가} 스웜을 완전히 떠났어요. `docker swarm init --help`를 참고해 {manager|을/를} 유일한 매니저로 만든 다음, {worker|을/를} 다시 참가시키세요.',
      },
    ],
    diagnosis: [
      {
        run: { host: '{worker}', line: 'docker info | grep Swarm' },
        purpose: {
          en: 'See that this host is no longer in the swarm.',
          ko: '이 호스트가 스웜에서 빠진 것을 확인해요.',
        },
      },
      {
        run: 'docker info',
        purpose: {
          en: 'See that the manager has no leader, and still counts that host as a manager.',
          ko: '리더가 없고, 그 호스트가 아직 매니저 목록에 있는 것을 확인해요.',
        },
      },
    ],
    evidence: 'does not have a leader|too few managers|quorum is not active',
    repairs: [
      {
        name: {
          en: 'Recover the swarm from the remaining manager, and join the node again as a worker.',
          ko: '남은 매니저로 스웜을 복구하고, 노드를 워커로 다시 참가시키세요.',
        },
        commands: [newCluster, 'docker node rm --force {worker}', rejoin('{worker}')],
      },
    ],
    workarounds: [[`${newCluster} --advertise-addr 192.168.99.101`, rejoin('{worker}')]],
  }),
};
