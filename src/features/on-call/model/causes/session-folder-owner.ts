import type { Cause } from '../cause.ts';
import { addToService, onEveryHost } from '../changes.ts';
import { remarks } from '../remarks.ts';

const folder = '/srv/{stack}/sessions';

export const sessionFolderOwner: Cause = {
  id: 'session-folder-owner',
  level: 2,
  isStubborn: true,
  lesson: 'volumes',
  area: 'web',
  excludes: ['swarm', 'node', 'network'],
  details: () => ({
    before: {
      edits: [
        addToService('web', `    user: "1000"\n    volumes:\n      - ${folder}:/sessions\n`),
        { service: 'web', from: 'SESSION_DIR: /tmp', to: 'SESSION_DIR: /sessions' },
      ],
      commands: onEveryHost(`mkdir -p ${folder} && chown 1000 ${folder}`),
    },
    inject: { commands: [{ host: '{worker}', line: 'chown -R root:root /srv' }] },
    history: ['find /srv -nouser', 'chown -R root:root /srv'].map((line) => ({ host: '{worker}', line })),
    symptom: { failure: 'error', extent: 'some' },
    remarks: remarks.security,
    title: {
      en: 'A bind-mounted folder had the wrong owner on one node',
      ko: '노드 하나에서 바인드 마운트한 폴더의 소유자가 바뀌었어요',
    },
    event: {
      en: 'Files on {worker} that belong to no known user are given to root.',
      ko: '{worker}에서 소유자를 알 수 없는 파일이 모두 root 소유로 바뀌어요.',
    },
    explanation: {
      en: '`{web}` runs as user 1000, and keeps its sessions in a folder of the host. No account on the host has that ID, so a clean-up gave the folder on {worker} to root. The task there could no longer write to it, although it kept running.',
      ko: '`{web}` 서비스는 1000번 사용자로 실행되고 세션을 호스트의 폴더에 저장해요. 호스트에는 그 ID를 쓰는 계정이 없어서, 정리 작업이 {worker}의 폴더를 root 소유로 바꿨어요. 그 노드의 태스크는 계속 실행됐지만 파일을 쓸 수 없었어요.',
    },
    prevention: {
      en: 'Prefer volumes to bind mounts. If a service needs a folder on every host, manage it with the same script everywhere.',
      ko: '바인드 마운트보다 볼륨을 쓰세요. 호스트마다 폴더가 필요하다면 모든 호스트를 같은 스크립트로 관리하세요.',
    },
    hints: [
      {
        en: 'Send several requests. Where does the failing task run, and what does it log?',
        ko: '요청을 여러 번 보내 보세요. 실패하는 태스크는 어느 노드에 있고, 어떤 로그를 남기나요?',
      },
      {
        en: "`{web}` can't write to the folder that it mounts on {worker}. Compare its owner with that on another node.",
        ko: '`{web}` 서비스가 {worker}에서 마운트한 폴더에 쓰지 못해요. 폴더의 소유자를 다른 노드와 비교해 보세요.',
      },
    ],
    diagnosis: [
      {
        run: 'for i in $(seq 6); do curl -sm 3 {url}; done',
        purpose: { en: 'See which tasks fail.', ko: '어느 태스크가 실패하는지 봐요.' },
      },
      {
        run: 'docker service logs --tail 5 {web}',
        purpose: { en: "Read that task's error.", ko: '그 태스크의 오류를 읽어요.' },
      },
    ],
    evidence: 'session: Permission denied',
    repairs: [
      {
        name: {
          en: "Give the folder back to the service's user.",
          ko: '폴더의 소유자를 서비스의 사용자로 되돌리세요.',
        },
        commands: [{ host: '{worker}', line: `chown -R 1000 ${folder}` }],
      },
    ],
    workarounds: [
      [{ host: '{worker}', line: `chmod -R a+w ${folder}` }],
      ['docker service update -d --env-add SESSION_DIR=/tmp {web}'],
    ],
  }),
};
