import type { Cause } from '../cause.ts';
import { remarks } from '../remarks.ts';

export const emptyDatabase: Cause = {
  id: 'empty-database',
  level: 3,
  isStubborn: true,
  lesson: 'volumes',
  area: 'database',
  excludes: ['node'],
  details: () => ({
    inject: {
      commands: ['docker node update --label-add db=true {worker} && docker node update --label-rm db {dbHost}'],
    },
    history: ['docker node update --label-add db=true {worker}', 'docker node update --label-rm db {dbHost}'],
    symptom: { failure: 'wrong page', extent: 'all' },
    remarks: remarks.maintenance,
    title: {
      en: 'The database moved to another node and left its data behind',
      ko: '데이터베이스가 데이터를 두고 다른 노드로 옮겨 갔어요',
    },
    event: {
      en: 'The label `db=true` is moved from {dbHost} to {worker}, and the database follows it.',
      ko: '`db=true` 라벨을 {dbHost}에서 {worker|으로/로} 옮기자 데이터베이스도 따라가요.',
    },
    explanation: {
      en: "A local volume belongs to one node, and Swarm doesn't move it with a task. On {worker}, Docker created an empty volume with the same name, and PostgreSQL set up a new database in it. Everything looked healthy, while the real data was still on {dbHost}.",
      ko: '로컬 볼륨은 노드 하나에 속하고, 태스크가 옮겨 가도 따라가지 않아요. {worker}에서는 Docker가 같은 이름의 빈 볼륨을 만들었고, PostgreSQL은 거기에 새 데이터베이스를 만들었어요. 겉으로는 모두 정상이었지만 진짜 데이터는 {dbHost}에 그대로 있었어요.',
    },
    prevention: {
      en: 'Copy the data before you move a stateful service, and keep backups. Never remove a volume while data seems to be missing.',
      ko: '상태가 있는 서비스는 데이터를 먼저 복사한 뒤에 옮기고, 백업도 해 두세요. 데이터가 사라진 것처럼 보일 때는 볼륨을 절대 지우지 마세요.',
    },
    hints: [
      {
        en: 'Nothing fails, but the data is missing. Look at the task history of the service that stores it.',
        ko: '오류는 없는데 데이터가 보이지 않아요. 데이터를 저장하는 서비스의 태스크 이력을 보세요.',
      },
      {
        en: '`{db}` used to run on {dbHost}, and its data is still in a volume there. Find out what decides where it runs.',
        ko: '`{db}` 서비스는 원래 {dbHost}에서 실행됐고, 데이터도 그 노드의 볼륨에 남아 있어요. 무엇이 배치를 결정하는지 확인하세요.',
      },
    ],
    diagnosis: [
      {
        run: { host: '{dbHost}', line: 'docker volume ls' },
        purpose: { en: 'Check that the original volume still exists.', ko: '원래 볼륨이 남아 있는지 확인해요.' },
      },
      {
        run: 'docker service ps --no-trunc {db}',
        purpose: { en: 'See that the database has left that node.', ko: '데이터베이스가 그 노드를 떠난 것을 봐요.' },
      },
    ],
    evidence: 'assigned node no longer|postgres:16\\S* +{worker}',
    repairs: [
      {
        name: {
          en: 'Move the label back to the node with the data. Keep the volume on {worker}: it has any records that were saved there during the outage.',
          ko: '데이터가 있는 노드로 라벨을 되돌리세요. 장애 중에 저장된 데이터가 있을 수 있으니 {worker}의 볼륨은 지우지 마세요.',
        },
        commands: ['docker node update --label-add db=true {dbHost}', 'docker node update --label-rm db {worker}'],
      },
    ],
    workarounds: [
      [
        "docker service update -d --constraint-rm 'node.labels.db == true' --constraint-add node.hostname=={dbHost} {db}",
      ],
    ],
  }),
};
