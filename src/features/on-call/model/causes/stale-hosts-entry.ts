import type { Cause } from '../cause.ts';
import { withoutRollback } from '../changes.ts';
import { remarks } from '../remarks.ts';

export const staleHostsEntry: Cause = {
  id: 'stale-hosts-entry',
  level: 3,
  lesson: 'service-discovery',
  area: 'cache',
  fits: ({ services }) => services.cache !== undefined,
  details: () => ({
    inject: {
      edits: [
        {
          service: 'web',
          from: '    secrets:\n',
          to: '    extra_hosts:\n      - "{cacheKey}:192.168.99.101"\n    secrets:\n',
        },
      ],
      commands: ['docker service update -d --label-add owner=backend-team {web}'],
    },
    commit: 'Merge the settings from the old server',
    symptom: { failure: 'error', extent: 'all' },
    remarks: remarks.release,
    title: {
      en: 'An old `extra_hosts` entry hid the cache service',
      ko: '오래된 `extra_hosts` 항목이 캐시 서비스를 가렸어요',
    },
    event: {
      en: 'An outdated stack file is deployed. Its `extra_hosts` entry dates from when Redis ran directly on {manager}.',
      ko: 'Redis를 {manager}에서 직접 실행하던 시절의 `extra_hosts` 항목이 남은 예전 스택 파일이 배포돼요.',
    },
    explanation: withoutRollback({
      en: "`extra_hosts` adds lines to a container's `/etc/hosts`, which takes precedence over Swarm's DNS. So `{cacheKey}` resolved to {manager}, where Redis no longer listens. `{cache}` was healthy all along, and `nslookup`, which asks only DNS, still gave the right address.",
      ko: '`extra_hosts`는 컨테이너의 `/etc/hosts`에 줄을 추가하고, 이 파일은 스웜의 DNS보다 우선해요. 그래서 `{cacheKey}` 이름이 이제는 Redis 포트가 열려 있지 않은 {manager|을/를} 가리켰어요. `{cache}` 서비스는 줄곧 정상이었고, DNS에만 물어보는 `nslookup`에는 올바른 주소가 나왔어요.',
    }),
    prevention: {
      en: 'Deploy only from version control, and reach services by name rather than by a fixed address. To see the address that a program really gets, use `getent hosts`.',
      ko: '배포는 버전 관리 중인 파일로만 하고, 서비스에는 고정 주소 대신 이름으로 접속하세요. 프로그램이 실제로 받는 주소는 `getent hosts`로 확인하세요.',
    },
    hints: [
      {
        en: 'The logs blame a service that is running normally. Which address does its name have inside a `{web}` container?',
        ko: '로그에 나오는 서비스는 정상적으로 실행 중이에요. `{web}` 컨테이너 안에서는 그 이름이 어떤 주소로 조회되나요?',
      },
      {
        en: '`/etc/hosts` in the `{web}` containers overrides the name `{cacheKey}`. Find where that line comes from.',
        ko: '`{web}` 컨테이너의 `/etc/hosts`가 `{cacheKey}` 이름을 덮어쓰고 있어요. 그 줄이 어디에서 왔는지 찾아보세요.',
      },
    ],
    diagnosis: [
      {
        run: 'docker service logs --tail 3 {web}',
        purpose: { en: 'Read why the requests fail.', ko: '요청이 실패하는 이유를 읽어요.' },
      },
      {
        run: "docker service inspect -f '{{.Spec.TaskTemplate.ContainerSpec.Hosts}}' {web}",
        purpose: {
          en: 'Check what the service adds to `/etc/hosts`.',
          ko: '서비스가 `/etc/hosts`에 추가하는 항목을 확인해요.',
        },
      },
    ],
    evidence: '192\\.168\\.99\\.101\\s+{cacheKey}|{cacheKey}(:| \\()192\\.168',
    repairs: [
      {
        name: {
          en: 'Remove the entry from the stack file, and deploy it.',
          ko: '스택 파일에서 그 항목을 지우고 다시 배포하세요.',
        },
        commands: ["sed -i '/extra_hosts:/d; /{cacheKey}:192/d' {file}", '{deploy}'],
      },
    ],
    workarounds: [
      ['docker service update -d --env-add CACHE_HOST={cache} {web}'],
      ['docker service update -d --host-rm {cacheKey}:192.168.99.101 {web}'],
    ],
  }),
};
