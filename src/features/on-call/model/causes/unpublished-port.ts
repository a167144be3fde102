import type { Cause } from '../cause.ts';
import { withoutRollback } from '../changes.ts';
import { entryOf } from '../entry.ts';
import { remarks } from '../remarks.ts';

export const unpublishedPort: Cause = {
  id: 'unpublished-port',
  level: 1,
  lesson: 'ingress',
  area: 'entry',
  // The tasks that a paused update leaves running would keep the old port.
  excludes: ['paused-update'],
  fits: (app) => !entryOf(app).usesHostMode,
  details: (app) => {
    const { role, service } = entryOf(app);
    return {
      inject: {
        edits: [{ service: role, from: 'ports:\n      - "{port}:{port}"', to: 'expose:\n      - "{port}"' }],
        commands: [`docker service update -d --label-add reviewed=true ${service}`],
      },
      commit: 'Tidy up the stack file',
      symptom: { failure: 'refused', extent: 'all' },
      remarks: remarks.security,
      title: { en: "The site's port was no longer published", ko: '사이트의 포트가 더는 공개되지 않았어요' },
      event: {
        en: `A security review replaces \`ports\` with \`expose\` in \`${service}\`.`,
        ko: `보안 점검 중에 \`${service}\` 서비스의 \`ports\`를 \`expose\`로 바꿔요.`,
      },
      explanation: withoutRollback({
        en: 'Only `ports` opens a port on the nodes. `expose` merely documents one, and `docker stack deploy` ignores it. The tasks kept running and other containers could reach them, but nobody outside the swarm could.',
        ko: '노드의 포트를 여는 것은 `ports`뿐이에요. `expose`는 어떤 포트를 쓰는지 적어 두는 용도라서 `docker stack deploy`가 무시해요. 태스크는 계속 실행 중이었고 다른 컨테이너에서는 접속할 수 있었지만, 스웜 밖에서는 들어올 길이 없었어요.',
      }),
      prevention: {
        en: 'Read the warnings that `docker stack deploy` prints: here it said `Ignoring deprecated options`, followed by `expose: Exposing ports is unnecessary`. Test from outside the swarm after each deployment.',
        ko: '`docker stack deploy`가 출력하는 경고를 읽으세요. 이번에는 `Ignoring deprecated options`에 이어 `expose: Exposing ports is unnecessary`라는 경고가 나왔어요. 배포할 때마다 스웜 밖에서 접속해 확인하세요.',
      },
      hints: [
        {
          en: 'All tasks are running. Which service should be accepting connections on port {port}?',
          ko: '태스크는 모두 실행 중이에요. {port}번 포트의 연결은 어느 서비스가 받아야 할까요?',
        },
        {
          en: `\`${service}\` doesn't publish any port. Look at its part of the stack file.`,
          ko: `\`${service}\` 서비스가 공개한 포트가 없어요. 스택 파일에서 이 서비스 부분을 보세요.`,
        },
      ],
      diagnosis: [
        {
          run: 'docker service ls',
          purpose: { en: 'See that the PORTS column is empty.', ko: 'PORTS 열이 비어 있는 것을 확인해요.' },
        },
      ],
      evidence: `${service} +replicated +\\S+ +\\S+:\\S+\\s*$|^ +expose:|^expose: Exposing`,
      repairs: [
        {
          name: {
            en: 'Publish the port in the stack file again, and deploy it.',
            ko: '스택 파일에서 포트를 다시 공개하고 배포하세요.',
          },
          commands: [`sed -i 's/expose:/ports:/; s/- "{port}"/- "{port}:{port}"/' {file}`, '{deploy}'],
        },
      ],
      workarounds: [[`docker service update -d --publish-add {port}:{port} ${service}`]],
    };
  },
};
