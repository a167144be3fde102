import type { Cause } from '../cause.ts';

export const oversizedReservation: Cause = {
  id: 'oversized-reservation',
  level: 1,
  lesson: 'placement',
  area: 'database',
  details: () => ({
    inject: {
      edits: [
        {
          service: 'db',
          from: '    deploy:\n',
          to: '    deploy:\n      resources:\n        reservations:\n          memory: 8G\n',
        },
      ],
    },
    commit: 'Give the database room to grow',
    symptom: { failure: 'error', extent: 'all' },
    remarks: [{ en: 'I heard someone was working on performance.', ko: '누가 성능 개선 작업을 했다고 들었어요.' }],
    title: {
      en: 'The database reserved more memory than any node has',
      ko: '데이터베이스가 노드의 용량보다 많은 메모리를 예약했어요',
    },
    event: {
      en: '`{db}` is deployed with a reservation of 8 GiB, on nodes that have 4 GiB.',
      ko: '메모리가 4GiB인 노드에 8GiB를 예약한 `{db}` 서비스를 배포해요.',
    },
    explanation: {
      en: 'Swarm places a task only on a node that can set aside its whole reservation, however little the program really uses. No node has 8 GiB, so the new task stayed `Pending`. By then, the update had already stopped the old one.',
      ko: '프로그램이 실제로 쓰는 양과 상관없이, 스웜은 예약한 만큼을 모두 떼어 줄 수 있는 노드에만 태스크를 배치해요. 8GiB가 있는 노드는 없어서 새 태스크가 `Pending`에 머물렀어요. 기존 태스크는 업데이트가 이미 내린 뒤였고요.',
    },
    prevention: {
      en: 'Base reservations on what `docker stats` measures, and compare them with the memory in `docker node inspect --pretty`.',
      ko: '예약량은 `docker stats`로 측정한 값을 보고 정하고, `docker node inspect --pretty`에 나오는 노드의 메모리와 비교하세요.',
    },
    hints: [
      {
        en: "One service has no running task. Ask Swarm why it can't place it.",
        ko: '실행 중인 태스크가 없는 서비스가 있어요. 왜 배치하지 못하는지 확인해 보세요.',
      },
      {
        en: 'Compare the memory that `{db}` reserves with what {dbHost} has.',
        ko: '`{db}` 서비스가 예약한 메모리를 {dbHost}의 메모리와 비교해 보세요.',
      },
    ],
    diagnosis: [
      {
        run: 'docker service ps --no-trunc {db}',
        purpose: { en: 'See why the database has no node.', ko: '데이터베이스가 배치되지 못한 이유를 봐요.' },
      },
    ],
    evidence: 'node \\(insufficien|insufficient resources|[Mm]emory:\\s+8G|MemoryBytes": 8589934592',
    repairs: [
      {
        name: {
          en: 'Lower the reservation in the stack file and deploy it.',
          ko: '스택 파일에서 예약량을 낮추고 다시 배포하세요.',
        },
        commands: ["sed -i 's/memory: 8G/memory: 1G/' {file}", '{deploy}'],
      },
    ],
    workarounds: [['docker service update -d --reserve-memory 0 {db}'], ['docker service rollback -d {db}']],
  }),
};
