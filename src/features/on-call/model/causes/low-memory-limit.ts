import type { Cause } from '../cause.ts';
import { addToDeploy, laterUpdate, paymentsImage, withoutRollback } from '../changes.ts';

export const lowMemoryLimit: Cause = {
  id: 'low-memory-limit',
  level: 2,
  lesson: 'placement',
  area: 'payments',
  fits: ({ services }) => services.payments !== undefined,
  details: (app) => {
    const { repository, tag, webApp } = paymentsImage(app);
    return {
      own: { images: { [`${repository}:${tag}`]: { webApp: { ...webApp, megabytes: 48 } } } },
      inject: {
        edits: [addToDeploy('payments', '      resources:\n        limits:\n          memory: 32M\n')],
        commands: [laterUpdate('payments')],
      },
      commit: 'Add resource limits',
      symptom: { failure: 'error', extent: 'all' },
      remarks: [
        {
          en: 'The platform team has been trying to cut costs this week.',
          ko: '이번 주에 플랫폼팀이 비용 절감 작업을 하고 있대요.',
        },
      ],
      title: { en: 'A memory limit got the tasks killed', ko: '메모리 제한 때문에 태스크가 강제 종료됐어요' },
      event: {
        en: '`{payments}` is limited to 32 MB of memory, less than it needs to start.',
        ko: '`{payments}` 서비스의 메모리가 시작에 필요한 양보다 적은 32MB로 제한돼요.',
      },
      explanation: withoutRollback({
        en: "`{payments}` needs about 48 MB to start. When a container exceeds its limit, the kernel kills it with SIGKILL, so the program can't log anything and the task shows only exit code 137. The exited container's `.State.OOMKilled` confirms the reason. Every replacement had the same limit and died at the same point.",
        ko: '`{payments}` 서비스는 시작할 때 48MB 정도가 필요해요. 컨테이너가 제한을 넘으면 커널이 SIGKILL로 종료하기 때문에, 프로그램은 로그를 남기지 못하고 태스크에는 종료 코드 137만 보여요. 원인은 종료된 컨테이너의 `.State.OOMKilled` 값으로 확인할 수 있어요. 새 태스크도 제한이 같아서 매번 같은 지점에서 죽었어요.',
      }),
      prevention: {
        en: 'Try a new limit in staging first, and leave room for the peak during start-up. Alert on containers that are killed for lack of memory.',
        ko: '새 제한은 스테이징에서 먼저 시험하고, 시작할 때의 최대 사용량보다 넉넉하게 잡으세요. 메모리 부족으로 종료되는 컨테이너에는 알림을 걸어 두세요.',
      },
      hints: [
        {
          en: "One service's tasks die without logging an error. What does their exit code mean?",
          ko: '오류 로그도 없이 죽는 태스크가 있어요. 종료 코드가 무슨 뜻인지 생각해 보세요.',
        },
        {
          en: 'Exit code 137 means SIGKILL. Check how much memory `{payments}` is allowed to use.',
          ko: '종료 코드 137은 SIGKILL이에요. `{payments}` 서비스가 메모리를 얼마나 쓸 수 있는지 확인하세요.',
        },
      ],
      diagnosis: [
        {
          run: 'docker service ps --no-trunc {payments}',
          purpose: { en: 'See that the tasks are killed (137).', ko: '태스크가 강제 종료(137)되는 것을 확인해요.' },
        },
        {
          run: `for host in {manager} {worker} {dbHost}; do ssh $host 'docker ps -aq -f name={payments} -f status=exited | xargs -r docker inspect -f "OOMKilled={{.State.OOMKilled}}"'; done`,
          purpose: {
            en: 'Ask the exited containers whether they ran out of memory.',
            ko: '종료된 컨테이너가 메모리 부족으로 죽었는지 확인해요.',
          },
        },
        {
          run: 'docker service inspect --pretty {payments}',
          purpose: { en: 'Find the memory limit.', ko: '메모리 제한을 찾아요.' },
        },
      ],
      evidence: 'OOMKilled\\W+true|container oom|cgroup out of memory|[Mm]emory:\\s+32M|MemoryBytes": ?33554432',
      repairs: [
        {
          name: { en: 'Raise the limit and deploy the stack.', ko: '제한을 높여서 배포하세요.' },
          commands: ["sed -i 's/memory: 32M/memory: 128M/' {file}", '{deploy}'],
        },
      ],
      workarounds: [
        ['docker service update -d --limit-memory 0 {payments}'],
        ['docker service update -d --limit-memory 64M {payments}'],
      ],
    };
  },
};
