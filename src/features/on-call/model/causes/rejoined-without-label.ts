import type { Cause } from '../cause.ts';
import { rejoin } from '../rejoin.ts';
import { remarks } from '../remarks.ts';

/** The ID of the entry for the database's host that has this status. Its name alone is ambiguous. */
const entry = (status: 'Ready' | 'Down'): string => `$(docker node ls | awk '/{dbHost} +${status}/ { print $1 }')`;

export const rejoinedWithoutLabel: Cause = {
  id: 'rejoined-without-label',
  level: 2,
  isStubborn: true,
  lesson: 'nodes',
  area: 'database',
  details: () => ({
    inject: { commands: [{ host: '{dbHost}', line: 'docker swarm leave' }, rejoin('{dbHost}')] },
    history: [
      { host: '{dbHost}', line: 'docker info' },
      { host: '{dbHost}', line: 'docker swarm leave' },
    ],
    symptom: { failure: 'error', extent: 'all' },
    remarks: remarks.maintenance,
    title: {
      en: "The database's node rejoined without its label",
      ko: '데이터베이스 노드가 라벨 없이 다시 참가했어요',
    },
    event: {
      en: 'During maintenance, {dbHost} leaves the swarm and joins it again.',
      ko: '점검 중에 {dbHost|이/가} 스웜을 떠났다가 다시 참가해요.',
    },
    explanation: {
      en: 'A host that joins again becomes a new node with a new ID, even though its name is the same. Labels belong to the node, so `db=true` stayed with the old entry, which is `Down` for good, and `{db}` had nowhere to run. The volume belongs to the host, so the data was still there.',
      ko: '다시 참가한 호스트는 이름이 같아도 ID가 다른 새 노드가 돼요. 라벨은 노드에 붙는 것이라 `db=true`는 계속 `Down`인 예전 항목에 남았고, `{db}` 서비스는 실행할 곳이 없었어요. 볼륨은 호스트에 있는 것이라 데이터는 그대로였어요.',
    },
    prevention: {
      en: "Join nodes with a script that also sets their labels, and remove a node's old entry as soon as it has left.",
      ko: '노드는 라벨까지 붙여 주는 스크립트로 참가시키고, 떠난 노드의 항목은 바로 삭제하세요.',
    },
    hints: [
      {
        en: 'One service has no running task. Find out what it needs from a node, then read the node list carefully.',
        ko: '실행 중인 태스크가 없는 서비스가 있어요. 어떤 노드가 필요한지 알아본 다음 노드 목록을 꼼꼼히 보세요.',
      },
      {
        en: '{dbHost} is listed twice. Inspect both entries by ID, and give the new one the label that it lacks. If the task still stays `Pending`, run `docker service update --force {db}`.',
        ko: '{dbHost|이/가} 목록에 두 번 나와요. 두 항목을 ID로 조회해서 새 항목에 빠진 라벨을 붙이세요. 그래도 태스크가 `Pending`에 머물면 `docker service update --force {db}` 명령을 실행하세요.',
      },
    ],
    diagnosis: [
      {
        run: 'docker service ps --no-trunc {db}',
        purpose: { en: 'See why the database has no node.', ko: '데이터베이스가 배치되지 못한 이유를 봐요.' },
      },
      {
        run: 'docker node ls',
        purpose: { en: 'Find the host that is listed twice.', ko: '두 번 나오는 호스트를 찾아요.' },
      },
    ],
    evidence: '{dbHost} +Down|{dbHost} is ambiguous',
    repairs: [
      {
        name: {
          en: 'Remove the old entry, and label the new node. The forced update is needed only if the task stays `Pending`.',
          ko: '예전 항목을 삭제하고 새 노드에 라벨을 붙이세요. 강제 업데이트는 태스크가 `Pending`에 머물 때만 필요해요.',
        },
        commands: [
          `docker node rm ${entry('Down')}`,
          'docker node update --label-add db=true {dbHost}',
          // Swarm stops retrying a pending task once its service has been deployed again.
          'docker service update -d --force {db}',
        ],
      },
    ],
    workarounds: [
      [`docker node update --label-add db=true ${entry('Ready')}`],
      [
        "docker service update -d --constraint-rm 'node.labels.db == true' --constraint-add node.hostname=={dbHost} {db}",
      ],
    ],
  }),
};
