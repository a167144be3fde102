import type { Cause } from '../cause.ts';
import { remarks } from '../remarks.ts';

export const scaledToZero: Cause = {
  id: 'scaled-to-zero',
  level: 1,
  lesson: 'operations',
  area: 'payments',
  fits: ({ services }) => services.payments !== undefined,
  details: ({ services, tasks }) => ({
    inject: { commands: ['docker service scale -d {payments}=0'] },
    symptom: { failure: 'error', extent: 'all' },
    remarks: remarks.maintenance,
    title: { en: 'The payment service was scaled to zero', ko: '결제 서비스를 0개로 줄여 두었어요' },
    event: {
      en: 'Someone scales `{payments}` to zero for a moment, and forgets to scale it back.',
      ko: '`{payments}` 서비스를 잠깐 0개로 줄였다가 되돌리는 걸 잊어요.',
    },
    explanation: {
      en: 'Swarm repairs differences from the desired state, and the desired state was zero tasks. So `0/0` counted as healthy, and no task reported an error. The stack file still had the right number, but Swarm reads that file only when you deploy it.',
      ko: '스웜은 원하는 상태와 달라진 것만 고치는데, 원하는 상태 자체가 태스크 0개였어요. 그래서 `0/0`은 정상으로 취급됐고, 오류를 낸 태스크도 없었어요. 스택 파일에는 맞는 개수가 적혀 있었지만, 이 파일은 배포할 때만 읽어요.',
    },
    prevention: {
      en: 'Make changes through the stack file, so that they leave a record. Alert when an essential service has no tasks, not only when it has fewer than desired.',
      ko: '기록이 남도록 변경은 스택 파일로 하세요. 태스크가 원하는 수보다 적을 때뿐 아니라, 꼭 필요한 서비스에 태스크가 없을 때도 알림을 보내세요.',
    },
    hints: [
      {
        en: 'Compare the list of services with what the stack usually runs.',
        ko: '서비스 목록을 이 스택의 평소 구성과 비교해 보세요.',
      },
      {
        en: '`{web}` calls `{payments}`, which has been told to run no tasks.',
        ko: '`{web}` 서비스가 호출하는 `{payments}` 서비스의 레플리카 수가 0으로 설정돼 있어요.',
      },
    ],
    diagnosis: [
      {
        run: 'docker service ls',
        purpose: { en: 'Check the number of replicas of each service.', ko: '서비스마다 레플리카 수를 확인해요.' },
      },
    ],
    evidence: '{payments} .* 0/0|replicas\\.new=0',
    repairs: [
      {
        name: { en: 'Scale the service back up.', ko: '레플리카 수를 원래대로 늘리세요.' },
        commands: [`docker service scale -d {payments}=${tasks[services.payments!]}`],
      },
      {
        name: { en: 'Deploy the stack file again.', ko: '스택 파일을 다시 배포하세요.' },
        commands: ['{deploy}'],
      },
    ],
    workarounds: [['docker service rollback -d {payments}']],
  }),
};
