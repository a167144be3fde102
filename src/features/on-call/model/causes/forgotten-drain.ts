import type { Cause } from '../cause.ts';
import { remarks } from '../remarks.ts';

export const forgottenDrain: Cause = {
  id: 'forgotten-drain',
  level: 1,
  lesson: 'nodes',
  area: 'database',
  excludes: ['node', 'network'],
  details: () => ({
    inject: { commands: ['docker node update --availability drain {dbHost}'] },
    history: ['docker node update --availability drain {dbHost}', 'ssh {dbHost}'],
    symptom: { failure: 'error', extent: 'all' },
    remarks: remarks.maintenance,
    title: { en: "The database's node was left drained", ko: '데이터베이스 노드를 드레인한 채로 두었어요' },
    event: {
      en: '{dbHost} is drained for maintenance, and nobody makes it active again.',
      ko: '점검하려고 {dbHost|을/를} 드레인한 뒤 아무도 되돌리지 않아요.',
    },
    explanation: {
      en: 'Draining a node moves its tasks elsewhere. But `{db}` is pinned to {dbHost}, where its volume is, so its task had nowhere to go and stayed `Pending`. A drained node still shows `Ready`, which makes it easy to overlook.',
      ko: '노드를 드레인하면 태스크가 다른 노드로 옮겨 가요. 그런데 `{db}` 서비스는 볼륨이 있는 {dbHost}에 고정돼 있어서, 갈 곳이 없는 태스크가 `Pending`에 머물렀어요. 드레인한 노드도 `Ready`로 보이기 때문에 놓치기 쉬워요.',
    },
    prevention: {
      en: 'Before you drain a node, check what is pinned to it. End every maintenance with `docker node ls` and `docker service ls`.',
      ko: '드레인하기 전에 그 노드에 고정된 서비스가 있는지 확인하세요. 점검은 항상 `docker node ls`와 `docker service ls`로 마무리하세요.',
    },
    hints: [
      {
        en: "One service has no running task. Ask Swarm why it can't place it.",
        ko: '실행 중인 태스크가 없는 서비스가 있어요. 왜 배치하지 못하는지 확인해 보세요.',
      },
      {
        en: "`{db}` can run only on {dbHost}, and that node isn't accepting tasks. If the task stays `Pending` after you've changed that, run `docker service update --force {db}`.",
        ko: '`{db}` 서비스는 {dbHost}에서만 실행할 수 있는데, 그 노드가 태스크를 받지 않아요. 노드를 되돌려도 태스크가 `Pending`에 머물면 `docker service update --force {db}` 명령을 실행하세요.',
      },
    ],
    diagnosis: [
      {
        run: 'docker service ps --no-trunc {db}',
        purpose: { en: 'See why the database has no node.', ko: '데이터베이스가 배치되지 못한 이유를 봐요.' },
      },
      {
        run: 'docker node ls',
        purpose: { en: 'Find the node that is not available.', ko: '태스크를 받지 않는 노드를 찾아요.' },
      },
    ],
    evidence: '{dbHost} .*Drain|Availability"?:\\s+"?[Dd]rain|availability[.]new=drain',
    repairs: [
      {
        name: {
          en: 'Make the node active again. The forced update is needed only if the task stays `Pending`.',
          ko: '노드를 다시 active로 바꾸세요. 강제 업데이트는 태스크가 `Pending`에 머물 때만 필요해요.',
        },
        commands: [
          'docker node update --availability active {dbHost}',
          // Swarm stops retrying a pending task once its service has been deployed again.
          'docker service update -d --force {db}',
        ],
      },
    ],
    workarounds: [['for node in $(docker node ls -q); do docker node update --availability active $node; done']],
  }),
};
