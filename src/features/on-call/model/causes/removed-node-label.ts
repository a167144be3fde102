import type { Cause } from '../cause.ts';
import { remarks } from '../remarks.ts';

export const removedNodeLabel: Cause = {
  id: 'removed-node-label',
  level: 1,
  lesson: 'placement',
  area: 'database',
  details: () => ({
    inject: { commands: ['docker node update --label-rm db {dbHost}'] },
    symptom: { failure: 'error', extent: 'all' },
    remarks: remarks.cleanUp,
    title: { en: "The database's node lost its label", ko: '데이터베이스 노드의 라벨이 지워졌어요' },
    event: {
      en: 'During a cleanup, the label `db` is removed from {dbHost}.',
      ko: '정리 작업 중에 {dbHost}에서 `db` 라벨을 지워요.',
    },
    explanation: {
      en: "Constraints also apply to tasks that are already running. When the label disappeared, Swarm stopped the task of `{db}`, and no node qualified for its replacement. The label has to go back on {dbHost}, because a volume doesn't follow its task: on any other node, the database starts empty.",
      ko: '제약 조건은 이미 실행 중인 태스크에도 적용돼요. 라벨이 사라지자 스웜이 `{db}` 서비스의 태스크를 내렸고, 새 태스크를 받을 노드는 없었어요. 라벨은 꼭 {dbHost}에 다시 붙여야 해요. 볼륨은 태스크를 따라가지 않아서, 다른 노드에서는 데이터베이스가 빈 채로 시작하거든요.',
    },
    prevention: {
      en: 'Search your stack files for a label before you remove it, and keep the commands that label your nodes in version control.',
      ko: '라벨을 지우기 전에 스택 파일에서 쓰는 곳이 있는지 검색하세요. 노드에 라벨을 붙이는 명령도 버전 관리에 넣어 두세요.',
    },
    hints: [
      {
        en: 'One service has no running task. Read what happened to its last one, and where that ran.',
        ko: '실행 중인 태스크가 없는 서비스가 있어요. 마지막 태스크가 어디서 실행됐고 어떻게 끝났는지 읽어 보세요.',
      },
      {
        en: '`{db}` needs a node with the label `db=true`, and there is none. Label {dbHost}, which has the data. If the task still stays `Pending`, run `docker service update --force {db}`.',
        ko: '`{db}` 서비스에는 `db=true` 라벨이 붙은 노드가 필요한데, 그런 노드가 없어요. 데이터가 있는 {dbHost}에 라벨을 붙이세요. 그래도 태스크가 `Pending`에 머물면 `docker service update --force {db}` 명령을 실행하세요.',
      },
    ],
    diagnosis: [
      {
        run: 'docker service ps --no-trunc {db}',
        purpose: {
          en: 'See where the database ran, and why it was stopped.',
          ko: '데이터베이스가 어디서 실행됐고 왜 내려갔는지 봐요.',
        },
      },
    ],
    evidence: 'node no longer meets',
    repairs: [
      {
        name: {
          en: 'Put the label back on the node that has the data. The forced update is needed only if the task stays `Pending`.',
          ko: '데이터가 있는 노드에 라벨을 다시 붙이세요. 강제 업데이트는 태스크가 `Pending`에 머물 때만 필요해요.',
        },
        commands: [
          'docker node update --label-add db=true {dbHost}',
          // Swarm stops retrying a pending task once its service has been deployed again.
          'docker service update -d --force {db}',
        ],
      },
    ],
    workarounds: [
      ['docker node update --label-add db=true {dbHost}'],
      [
        "docker service update -d --constraint-rm 'node.labels.db == true' --constraint-add node.hostname=={dbHost} {db}",
      ],
    ],
  }),
};
