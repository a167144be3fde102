import type { Cause } from '../cause.ts';
import { remarks } from '../remarks.ts';

export const noRestartAfterExit: Cause = {
  id: 'no-restart-after-exit',
  level: 2,
  lesson: 'self-healing',
  area: 'cache',
  fits: ({ services }) => services.cache !== undefined,
  details: () => ({
    before: {
      edits: [
        {
          service: 'cache',
          from: '    deploy:\n',
          to: '    deploy:\n      restart_policy:\n        condition: on-failure\n',
        },
      ],
    },
    inject: { commands: ['docker stop $(docker ps -qf name={cache})'] },
    symptom: { failure: 'error', extent: 'all' },
    remarks: remarks.testing,
    title: {
      en: "The cache exited cleanly, and wasn't restarted",
      ko: '정상 종료한 캐시가 다시 시작되지 않았어요',
    },
    event: {
      en: 'Someone stops the container of `{cache}`, expecting Swarm to start a fresh one.',
      ko: '스웜이 새로 띄워 줄 거라고 생각하고 `{cache}` 서비스의 컨테이너를 멈춰요.',
    },
    explanation: {
      en: "Redis shuts down cleanly when it's asked to stop, and exits with 0. With the restart condition `on-failure`, Swarm takes that as finished work: it marks the task `Complete` and doesn't replace it. Deploying the same file again doesn't help, because the service hasn't changed.",
      ko: 'Redis는 멈추라는 신호를 받으면 정상 종료하고 종료 코드 0을 남겨요. 재시작 조건이 `on-failure`이면 스웜은 이를 할 일을 마친 것으로 보고, 태스크를 `Complete`로 표시한 뒤 교체하지 않아요. 서비스에 바뀐 것이 없으니 같은 파일을 다시 배포해도 소용없어요.',
    },
    prevention: {
      en: 'Keep the default condition, `any`, for servers. To restart a service, use `docker service update --force`.',
      ko: '계속 떠 있어야 하는 서비스는 재시작 조건을 기본값인 `any`로 두세요. 서비스를 재시작할 때는 `docker service update --force`를 쓰세요.',
    },
    hints: [
      {
        en: "One service has no running task, and Swarm isn't trying to start one. How did the last one end?",
        ko: '실행 중인 태스크가 없는 서비스가 있는데, 스웜이 새로 띄우려 하지도 않아요. 마지막 태스크는 어떻게 끝났나요?',
      },
      {
        en: "The task of `{cache}` exited with 0. Check the service's restart policy.",
        ko: '`{cache}` 서비스의 태스크가 종료 코드 0으로 끝났어요. 이 서비스의 재시작 정책을 확인하세요.',
      },
    ],
    diagnosis: [
      {
        run: 'docker service ps {cache}',
        purpose: {
          en: 'See that the task ended without an error, and has no replacement.',
          ko: '태스크가 오류 없이 끝났고 새 태스크가 없는 것을 확인해요.',
        },
      },
    ],
    evidence: '{cache}\\.1 .*Complete|Received SIGTERM|User requested shutdown|Redis is now ready to exit',
    repairs: [
      {
        name: {
          en: 'Change the restart condition to `any`, and deploy the stack file.',
          ko: '재시작 조건을 `any`로 바꾸고 스택 파일을 다시 배포하세요.',
        },
        commands: ["sed -i 's/condition: on-failure/condition: any/' {file}", '{deploy}'],
      },
    ],
    workarounds: [
      ['docker service update -d --force {cache}'],
      ['docker service update -d --restart-condition any {cache}'],
      ['docker service rm {cache}', '{deploy}'],
    ],
  }),
};
