import type { Cause } from '../cause.ts';
import { deployLastGoodTag, updateOneAtATime } from '../changes.ts';
import { manager, workers } from '../names.ts';
import { remarks } from '../remarks.ts';

const bug = 'template "index" not found';

export const pausedUpdate: Cause = {
  id: 'paused-update',
  level: 2,
  lesson: 'failed-updates',
  area: 'web',
  // Its update delay would hold up the restart that the other cause depends on.
  excludes: ['blocked-gossip-port'],
  details: ({ image }) => ({
    own: { images: { '{image}:{nextTag}': { webApp: { ...image.webApp, bug } } } },
    before: { edits: [updateOneAtATime('web', '        delay: 20s\n        monitor: 30s\n')] },
    inject: {
      commands: [
        "sed -i 's|{image}:{tag}|{image}:{nextTag}|' {file}",
        'docker service update -d --image {image}:{nextTag} {web} && sleep 18',
        // The first new task dies once, on whichever node it runs.
        ...[manager, ...workers].map((host) => ({
          host,
          line: "docker ps | grep -F '{image}:{nextTag}' | cut -c1-12 | xargs -r docker kill",
        })),
      ],
    },
    commit: 'Release {nextTag}',
    symptom: { failure: 'error', extent: 'some' },
    remarks: remarks.release,
    title: {
      en: 'A paused update left one task on a bad release',
      ko: '일시 정지된 업데이트가 태스크 하나를 문제 있는 버전에 남겼어요',
    },
    event: {
      en: 'Release {nextTag} starts to roll out. Its first task dies once, and the update pauses.',
      ko: '{nextTag} 버전 배포가 시작돼요. 첫 태스크가 한 번 죽으면서 업데이트가 일시 정지돼요.',
    },
    explanation: {
      en: "When a new task fails, Swarm pauses the update, but it doesn't undo it. The failed task was restarted on release {nextTag}, which can't show the front page, while the others stayed on {tag}. All replicas were running, so `docker service ls` looked normal.",
      ko: '새 태스크가 실패하면 스웜은 업데이트를 일시 정지할 뿐, 되돌리지는 않아요. 실패한 태스크는 첫 페이지를 띄우지 못하는 {nextTag} 버전으로 다시 시작됐고, 나머지는 {tag} 버전에 남았어요. 레플리카가 모두 실행 중이라 `docker service ls`로는 정상처럼 보였어요.',
    },
    prevention: {
      en: 'Set `failure_action: rollback`, and have your pipeline check that each update has reached `completed`.',
      ko: '`failure_action: rollback`을 설정하고, 업데이트가 `completed` 상태로 끝났는지 파이프라인에서 확인하세요.',
    },
    hints: [
      {
        en: 'Send several requests. Which task fails, and how does it differ from the others?',
        ko: '요청을 여러 번 보내 보세요. 어느 태스크가 실패하고, 그 태스크는 나머지와 무엇이 다른가요?',
      },
      {
        en: 'An update of `{web}` stopped halfway, and the new release is the one that fails. Go back to {tag}.',
        ko: '`{web}` 서비스의 업데이트가 도중에 멈췄고, 실패하는 쪽은 새 버전이에요. {tag} 버전으로 되돌리세요.',
      },
    ],
    diagnosis: [
      {
        run: 'docker service ps {web}',
        purpose: { en: 'Notice that the tasks run two releases.', ko: '태스크의 버전이 두 가지인 것을 확인해요.' },
      },
      {
        run: 'docker service logs --tail 3 {web}',
        purpose: { en: 'See which of them fails.', ko: '어느 쪽이 실패하는지 봐요.' },
      },
    ],
    evidence: `update paused|${bug}`,
    repairs: [
      {
        name: {
          en: 'Put the last good tag in the stack file and deploy it.',
          ko: '스택 파일의 태그를 마지막 정상 버전으로 바꿔서 배포하세요.',
        },
        commands: deployLastGoodTag,
      },
    ],
    workarounds: [['docker service rollback -d {web}'], ['docker service update -d --image {image}:{tag} {web}']],
  }),
};
