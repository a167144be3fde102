import type { Cause } from '../cause.ts';
import { addToService } from '../changes.ts';
import { manager, workers } from '../names.ts';
import { remarks } from '../remarks.ts';

const folder = '/var/cache/{stack}';
const onEveryNode = (line: string) => [manager, ...workers].map((host) => ({ host, line }));

export const missingBindSource: Cause = {
  id: 'missing-bind-source',
  level: 1,
  lesson: 'volumes',
  area: 'entry',
  fits: ({ services }) => services.proxy !== undefined,
  details: () => ({
    before: {
      edits: [addToService('proxy', `    volumes:\n      - ${folder}:/var/cache/nginx\n`)],
      commands: onEveryNode(`mkdir -p ${folder}`),
    },
    inject: { commands: [...onEveryNode(`rm -r ${folder}`), 'docker service update -d --force {proxy}'] },
    history: ['du -sh /var/cache/*', 'rm -r /var/cache/{stack}'],
    symptom: { failure: 'refused', extent: 'all' },
    remarks: remarks.cleanUp,
    title: { en: "A bind mount's folder had been deleted", ko: '바인드 마운트할 폴더가 삭제됐어요' },
    event: {
      en: `To clear the cache, someone deletes \`${folder}\` on every node and restarts \`{proxy}\`.`,
      ko: `캐시를 비우려고 모든 노드에서 \`${folder}\` 폴더를 지우고 \`{proxy}\` 서비스를 재시작해요.`,
    },
    explanation: {
      en: "Unlike `docker run -v`, Swarm doesn't create the source of a bind mount. It doesn't check for it when it chooses a node either, so each new task was assigned and then rejected. The service's spec was right all along, which is why neither a rollback nor a new deployment could help.",
      ko: '`docker run -v`와 달리 스웜은 바인드 마운트의 원본 폴더를 만들어 주지 않아요. 노드를 고를 때 폴더가 있는지 확인하지도 않아서, 새 태스크는 배치되자마자 거부됐어요. 서비스 스펙에는 문제가 없었으니 롤백이나 재배포로는 고칠 수 없었어요.',
    },
    prevention: {
      en: 'Use a named volume or a tmpfs for a cache, since Docker creates those on any node.',
      ko: '캐시에는 어느 노드에서든 Docker가 만들어 주는 볼륨이나 tmpfs를 쓰세요.',
    },
    hints: [
      {
        en: 'One service has no running task. Read the errors in its task list, with `--no-trunc`.',
        ko: '실행 중인 태스크가 없는 서비스가 있어요. `--no-trunc`를 붙여 태스크 목록의 오류를 읽어 보세요.',
      },
      {
        en: '`{proxy}` mounts a folder from its host. That folder must exist on every node that may run it.',
        ko: '`{proxy}` 서비스는 호스트의 폴더를 마운트해요. 태스크가 배치될 수 있는 모든 노드에 그 폴더가 있어야 해요.',
      },
    ],
    diagnosis: [
      {
        run: 'docker service ps --no-trunc {proxy}',
        purpose: { en: 'See why the tasks are rejected.', ko: '태스크가 거부되는 이유를 봐요.' },
      },
    ],
    evidence: 'invalid mount config|bind source path does not',
    repairs: [
      {
        name: { en: 'Create the folder on every node.', ko: '모든 노드에 폴더를 만드세요.' },
        commands: onEveryNode(`mkdir -p ${folder}`),
      },
    ],
    workarounds: [['docker service update -d --mount-rm /var/cache/nginx {proxy}']],
  }),
};
