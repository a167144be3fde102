import { webIsDown, type Cause } from '../cause.ts';
import { ensureHealthCheck, laterUpdate, withoutRollback } from '../changes.ts';
import { remarks } from '../remarks.ts';

export const wrongHealthCheck: Cause = {
  id: 'wrong-health-check',
  level: 2,
  lesson: 'health-checks',
  area: 'web',
  details: (app) => ({
    inject: {
      edits: [
        ...ensureHealthCheck(app, 'web'),
        { service: 'web', from: '127.0.0.1:8080/health', to: '127.0.0.1:3000/health' },
      ],
      commands: [laterUpdate('web')],
    },
    commit: 'Use the standard health check',
    symptom: webIsDown(app),
    remarks: remarks.smallChange,
    title: { en: 'The health check used the wrong port', ko: '헬스 체크가 엉뚱한 포트를 확인했어요' },
    event: {
      en: '`{web}` gets a health check that was copied from another project and requests port 3000.',
      ko: '다른 프로젝트에서 복사해 온, 3000번 포트를 확인하는 헬스 체크가 `{web}` 서비스에 적용돼요.',
    },
    explanation: withoutRollback({
      en: 'The application was fine and listened on port 8080, but the health check asked port 3000. Swarm sends no traffic to a task until its check passes, and stops it after three failures in a row. The application then exited cleanly, so its tasks ended as `Complete`, without an error. With `parallelism: 0`, the update had replaced all tasks at once.',
      ko: '애플리케이션은 8080번 포트에서 멀쩡히 실행 중이었는데, 헬스 체크는 3000번 포트를 확인했어요. 스웜은 체크를 통과하기 전에는 태스크에 트래픽을 보내지 않고, 세 번 연속 실패하면 태스크를 내려요. 이때 애플리케이션은 정상 종료하기 때문에 태스크는 오류 없이 `Complete`로 끝났어요. `parallelism: 0`이라 모든 태스크가 한꺼번에 교체됐고요.',
    }),
    prevention: {
      en: 'Try a new health check with `docker exec` in a running container first, and update one task at a time.',
      ko: '새 헬스 체크는 실행 중인 컨테이너에서 `docker exec`로 먼저 실행해 보고, 태스크는 하나씩 업데이트하세요.',
    },
    hints: [
      {
        en: 'Some tasks stay in `Starting` and are then replaced, though they log no error. What is Swarm waiting for?',
        ko: '로그에 오류가 없는데도 `Starting`에 머물다 교체되는 태스크가 있어요. 스웜은 무엇을 기다리는 걸까요?',
      },
      {
        en: 'Compare the port in the health check of `{web}` with the port in its log.',
        ko: '`{web}` 서비스의 헬스 체크에 적힌 포트를 로그에 나오는 포트와 비교해 보세요.',
      },
    ],
    diagnosis: [
      {
        run: 'docker service logs --tail 1 {web}',
        purpose: {
          en: 'See that it starts, and on which port.',
          ko: '정상적으로 시작되는지, 어느 포트를 쓰는지 봐요.',
        },
      },
      {
        run: "docker service inspect -f '{{json .Spec.TaskTemplate.ContainerSpec.Healthcheck}}' {web}",
        purpose: { en: 'Read the health check.', ko: '헬스 체크를 읽어요.' },
      },
    ],
    evidence: ':3000/health',
    repairs: [
      {
        name: {
          en: "Correct the health check's port and deploy the stack.",
          ko: '헬스 체크의 포트를 고쳐서 배포하세요.',
        },
        commands: ["sed -i 's|:3000/health|:8080/health|' {file}", '{deploy}'],
      },
    ],
    workarounds: [
      ['docker service update -d --no-healthcheck {web}'],
      ["docker service update -d --health-cmd 'wget -qO- http://localhost:8080/health' {web}"],
    ],
  }),
};
