import type { Cause } from '../cause.ts';
import { paymentsImage } from '../changes.ts';
import { remarks } from '../remarks.ts';

export const slowStarter: Cause = {
  id: 'slow-starter',
  level: 2,
  lesson: 'health-checks',
  area: 'payments',
  fits: ({ services }) => services.payments !== undefined,
  details: (app) => {
    const { repository, tag, webApp } = paymentsImage(app);
    const [current, next] = [`${repository}:${tag}`, `${repository}:${Number.parseInt(tag, 10) + 1}.0`];
    return {
      own: { images: { [next]: { webApp, startsIn: 30 } } },
      inject: { edits: [{ service: 'payments', from: current, to: next }] },
      commit: 'Upgrade {paymentsKey}',
      symptom: { failure: 'error', extent: 'all' },
      remarks: remarks.release,
      title: {
        en: 'The health check stopped tasks that were still starting',
        ko: '아직 시작 중인 태스크를 헬스 체크가 내렸어요',
      },
      event: {
        en: 'A release of `{payments}` that takes 30 seconds to start is deployed.',
        ko: '시작하는 데 30초가 걸리는 `{payments}` 새 버전이 배포돼요.',
      },
      explanation: {
        en: 'The new release needs 30 seconds before it answers, but three failed checks, five seconds apart, take only 15. Swarm stopped each task halfway through its warm-up, which shows as `Complete` because it exited cleanly, and the replacement started over. Failures during a `start_period` are not counted, which is what that setting is for. The quickest response was `docker service rollback {payments}`, which restores the old release while you adjust the check.',
        ko: '새 버전은 응답하기까지 30초가 걸리는데, 5초 간격의 체크가 세 번 실패하는 데는 15초면 충분해요. 그래서 스웜이 준비 중인 태스크를 매번 내렸고(정상 종료라 `Complete`로 보여요), 새 태스크는 처음부터 다시 시작했어요. `start_period` 동안의 실패는 세지 않으니, 이럴 때 쓰는 설정이에요. 가장 빠른 대응은 `docker service rollback {payments}` 명령으로 이전 버전부터 되살린 다음 체크를 고치는 것이었어요.',
      },
      prevention: {
        en: 'Set `start_period` well above the slowest start. It costs nothing, since a task gets traffic as soon as a check passes.',
        ko: '`start_period`는 가장 느린 시작 시간보다 넉넉하게 잡으세요. 체크를 통과하면 바로 트래픽을 받으니 길어도 손해가 없어요.',
      },
      hints: [
        {
          en: "One service's tasks never get past `Starting`. How far does their log get, and how long do they live?",
          ko: '`Starting`을 넘기지 못하는 태스크가 있어요. 로그는 어디까지 찍히고, 태스크는 얼마 만에 종료되나요?',
        },
        {
          en: '`{payments}` takes longer to start than its health check allows. Give it a start period.',
          ko: '`{payments}` 서비스는 헬스 체크가 기다려 주는 시간보다 늦게 시작돼요. `start_period`를 설정하세요.',
        },
      ],
      diagnosis: [
        {
          run: 'grep -A3 healthcheck {file}',
          purpose: { en: 'Work out how long the health check waits.', ko: '헬스 체크가 얼마나 기다리는지 계산해요.' },
        },
        {
          run: 'docker service logs --tail 2 {payments}',
          purpose: { en: 'Compare that with the time it needs to start.', ko: '시작하는 데 걸리는 시간과 비교해요.' },
        },
      ],
      evidence: 'warming up',
      repairs: [
        {
          name: { en: 'Add a start period and deploy the stack.', ko: '`start_period`를 추가해서 배포하세요.' },
          commands: [
            "sed -i '/^  {paymentsKey}:/,/^$/s/^      retries: 3/&\\n      start_period: 90s/' {file}",
            '{deploy}',
          ],
        },
      ],
      workarounds: [
        ['docker service rollback -d {payments}'],
        ['docker service update -d --health-retries 12 {payments}'],
        ['docker service update -d --no-healthcheck {payments}'],
      ],
    };
  },
};
