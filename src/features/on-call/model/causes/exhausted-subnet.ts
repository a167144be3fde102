import type { Cause } from '../cause.ts';
import { remarks } from '../remarks.ts';

export const exhaustedSubnet: Cause = {
  id: 'exhausted-subnet',
  level: 3,
  isStubborn: true,
  lesson: 'overlay-networks',
  area: 'database',
  excludes: ['swarm', 'node', 'web', 'cache', 'payments'],
  details: () => ({
    before: { edits: [{ from: '10.20.0.0/24', to: '10.20.0.0/27' }] },
    inject: {
      commands: [
        'docker service scale -d {db}=0 && sleep 10',
        'docker service create -d --name mailer --network {stack}_backend --replicas 20 alpine sleep 30d && sleep 5',
        'docker service scale -d {db}=1',
      ],
    },
    history: ['docker service scale -d {db}=0', 'docker service ps mailer', 'docker service scale -d {db}=1'],
    symptom: { failure: 'error', extent: 'all' },
    remarks: remarks.maintenance,
    title: { en: 'The overlay network ran out of addresses', ko: '오버레이 네트워크의 IP 주소가 바닥났어요' },
    event: {
      en: 'While the database is stopped for maintenance, 20 `mailer` tasks take the last addresses in `{stack}_backend`.',
      ko: '점검하려고 데이터베이스를 내린 사이에 `mailer` 태스크 20개가 `{stack}_backend` 네트워크의 남은 주소를 모두 가져가요.',
    },
    explanation: {
      en: "Every task, every service's virtual IP and every node needs an address in the network's subnet, and a `/27` has only 29 to give. A task gets its address before it's scheduled, so the database's task stayed `New`, without a node or an error message.",
      ko: '태스크와 서비스의 가상 IP, 그리고 노드마다 서브넷의 주소가 하나씩 필요한데, `/27`에서 쓸 수 있는 주소는 29개뿐이에요. 태스크는 주소를 받은 다음에야 배치되기 때문에, 데이터베이스 태스크는 노드도 오류 메시지도 없이 `New`에 머물렀어요.',
    },
    prevention: {
      en: 'Leave room in a subnet for scaling and updates; the default `/24` suits most stacks. When a task stays `New`, count the addresses in its networks.',
      ko: '서브넷에는 스케일 아웃과 업데이트에 쓸 여유를 두세요. 대부분은 기본값인 `/24`면 충분해요. 태스크가 `New`에 머물면 그 네트워크의 주소부터 세어 보세요.',
    },
    hints: [
      {
        en: "One task is stuck at `New`, so it hasn't even reached the scheduler. What does a task need before it can be placed?",
        ko: '`New`에 멈춘 태스크가 있어요. 아직 스케줄러까지 가지도 못한 거예요. 태스크가 배치되기 전에 받아야 하는 것은 무엇일까요?',
      },
      {
        en: '`{stack}_backend` has no free address. Compare the size of its subnet with the number of tasks that use it.',
        ko: '`{stack}_backend` 네트워크에 남은 주소가 없어요. 서브넷 크기와 이 네트워크를 쓰는 태스크 수를 비교해 보세요.',
      },
    ],
    diagnosis: [
      {
        run: 'docker network inspect {stack}_backend | grep Subnet',
        purpose: {
          en: "See how many addresses the database's network has.",
          ko: '데이터베이스가 쓰는 네트워크의 주소가 몇 개인지 봐요.',
        },
      },
      {
        run: 'docker service ps {db} mailer',
        purpose: {
          en: 'Count the tasks that use them, and see that the rest are stuck at `New`.',
          ko: '주소를 쓰는 태스크를 세어 보고, 나머지는 `New`에 멈춰 있는 것을 확인해요.',
        },
      },
      {
        run: "journalctl -u docker -g 'allocation failure' -n 1 --no-pager",
        purpose: { en: "Read the reason in the leader's journal.", ko: '리더의 저널에서 이유를 읽어요.' },
      },
    ],
    evidence: '({db}|mailer)\\.\\d+ .* New |could not find an available IP',
    repairs: [
      {
        name: {
          en: 'Scale `mailer` down to free some addresses.',
          ko: '`mailer`의 레플리카를 줄여서 주소를 확보하세요.',
        },
        commands: ['docker service scale -d mailer=4'],
      },
    ],
    workarounds: [['docker service rm mailer']],
  }),
};
