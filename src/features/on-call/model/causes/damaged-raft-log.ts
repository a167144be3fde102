import type { Cause } from '../cause.ts';
import { rejoin } from '../rejoin.ts';
import { remarks } from '../remarks.ts';

const freeSpace = 'truncate -s 4096 /var/lib/docker/swarm/raft/wal-v3-encrypted/*.wal';

export const damagedRaftLog: Cause = {
  id: 'damaged-raft-log',
  level: 3,
  isStubborn: true,
  lesson: 'quorum',
  area: 'swarm',
  excludes: 'all',
  details: () => ({
    // As reported in moby/swarmkit#2959.
    inject: {
      commands: [
        'docker node promote {worker} {dbHost} && sleep 10',
        {
          host: '{worker}',
          line: `systemctl stop docker docker.socket && ${freeSpace}; systemctl start docker || true`,
        },
      ],
    },
    history: [
      { host: '{worker}', line: 'du -sh /var/lib/docker/*' },
      { host: '{worker}', line: freeSpace },
    ],
    symptom: { failure: 'refused', extent: 'some' },
    remarks: remarks.cleanUp,
    title: { en: "A manager's Raft log was damaged", ko: '매니저 하나의 Raft 로그가 손상됐어요' },
    event: {
      en: '{worker}, now one of three managers, restarts after someone has truncated its Raft log, taking it for an ordinary log.',
      ko: '매니저 셋 중 하나가 된 {worker|이/가} 재시작돼요. 그 전에 누군가 Raft 로그를 일반 로그로 착각해서 잘라 냈어요.',
    },
    explanation: {
      en: "A manager rebuilds the swarm's state from its write-ahead log (WAL) when it starts. The log of {worker} was cut off, so Docker crashed as soon as the leader referred to a missing entry. The other two managers kept the quorum and a full copy of the state, so nothing was lost.",
      ko: '매니저는 시작할 때 WAL(write-ahead log)을 읽어서 스웜의 상태를 복원해요. {worker}의 로그는 중간에 잘려 있어서 리더가 없어진 항목을 가리키자마자 Docker가 비정상 종료됐어요. 나머지 두 매니저가 쿼럼과 전체 상태를 유지하고 있어서 잃은 것은 없었어요.',
    },
    prevention: {
      en: 'Never edit the files in `/var/lib/docker/swarm`, and back them up. While a quorum remains, replace a broken manager instead of forcing a new cluster.',
      ko: '`/var/lib/docker/swarm` 안의 파일은 건드리지 말고 백업해 두세요. 쿼럼이 남아 있다면 클러스터를 새로 만들지 말고 고장 난 매니저만 교체하세요.',
    },
    hints: [
      {
        en: 'Check the nodes. If one is down, log in to it and find out why.',
        ko: '노드 상태를 확인하세요. 다운된 노드가 있으면 접속해서 이유를 찾아보세요.',
      },
      {
        en: "{worker} can't read its Raft log. Remove it from the swarm, and let it join with a clean state.",
        ko: '{worker|이/가} Raft 로그를 읽지 못해요. 스웜에서 제거하고 상태를 비운 뒤 다시 참가시키세요.',
      },
    ],
    diagnosis: [
      { run: 'docker node ls', purpose: { en: 'Find the node that is down.', ko: '다운된 노드를 찾아요.' } },
      {
        run: { host: '{worker}', line: 'journalctl -u docker -g panic -n 3 --no-pager' },
        purpose: { en: "Read why its manager doesn't start.", ko: '매니저가 시작되지 않는 이유를 읽어요.' },
      },
    ],
    evidence: 'raft log corrupted',
    repairs: [
      {
        name: {
          en: 'Replace the manager. It gets the state from the other two.',
          ko: '매니저를 교체하세요. 상태는 나머지 두 매니저에게서 받아 와요.',
        },
        commands: [
          'docker node demote {worker} && sleep 5 && docker node rm --force {worker}',
          {
            host: '{worker}',
            line: 'systemctl stop docker docker.socket && mv /var/lib/docker/swarm /root/swarm.damaged',
          },
          { host: '{worker}', line: 'systemctl reset-failed && systemctl start docker' },
          rejoin('{worker}'),
          'docker node promote {worker}',
        ],
      },
    ],
    workarounds: [],
  }),
};
