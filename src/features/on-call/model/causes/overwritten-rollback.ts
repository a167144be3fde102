import type { Cause } from '../cause.ts';
import { deployLastGoodTag, releaseNextTag } from '../changes.ts';

const bug = 'TypeError: formatDate is not a function';

export const overwrittenRollback: Cause = {
  id: 'overwritten-rollback',
  level: 3,
  lesson: 'failed-updates',
  area: 'web',
  details: ({ image }) => ({
    own: { images: { '{image}:{nextTag}': { webApp: { ...image.webApp, bug } } } },
    inject: {
      edits: [releaseNextTag],
      commands: ['sleep 30; docker service update -d --env-add LOG_LEVEL=debug {web}'],
    },
    commit: 'Release {nextTag}',
    symptom: { failure: 'error', extent: 'all' },
    remarks: [
      {
        en: 'A developer had a quick look, but had to leave.',
        ko: '개발자 한 분이 잠깐 살펴보다가 자리를 비웠어요.',
      },
    ],
    title: {
      en: 'A second update put the last good release out of reach of a rollback',
      ko: '업데이트를 한 번 더 해서 롤백으로는 정상 버전에 돌아갈 수 없었어요',
    },
    event: {
      en: 'Release {nextTag} goes out with a bug. Someone then sets `LOG_LEVEL=debug` to investigate.',
      ko: '버그가 있는 {nextTag} 버전이 배포돼요. 이어서 누군가 원인을 찾으려고 `LOG_LEVEL=debug`를 설정해요.',
    },
    explanation: {
      en: 'Release {nextTag} starts normally but fails on the front page, so Swarm rolled it out to every task. Swarm keeps only one previous spec, and the change to `LOG_LEVEL` overwrote it. A rollback therefore switched between two specs with the same bad image. The last good tag was still in the task history.',
      ko: '{nextTag} 버전은 정상적으로 시작되고 첫 페이지에서만 실패해서, 스웜이 모든 태스크에 배포했어요. 스웜은 이전 스펙을 하나만 보관하는데, `LOG_LEVEL` 변경이 그것을 덮어썼어요. 그래서 롤백해도 이미지가 같은 두 스펙 사이를 오갈 뿐이었어요. 마지막 정상 태그는 태스크 이력에 남아 있었고요.',
    },
    prevention: {
      en: 'Roll back first and investigate afterwards. Keep the stack file in version control, so that you can deploy any earlier release.',
      ko: '먼저 롤백하고 원인은 그다음에 찾으세요. 어느 버전으로든 돌아갈 수 있게 스택 파일은 버전 관리에 두세요.',
    },
    hints: [
      {
        en: 'Read the logs of the service that answers with errors, then its task history. What changed, and in which order?',
        ko: '오류로 응답하는 서비스의 로그와 태스크 이력을 보세요. 무엇이 어떤 순서로 바뀌었나요?',
      },
      {
        en: 'Release {nextTag} of `{web}` has a bug, and the previous spec has the same image. Find the older tag and deploy it by name.',
        ko: '`{web}` 서비스의 {nextTag} 버전에 버그가 있는데, 이전 스펙도 같은 이미지예요. 그 전 태그를 찾아 직접 지정해서 배포하세요.',
      },
    ],
    diagnosis: [
      {
        run: "docker service inspect -f '{{.PreviousSpec.TaskTemplate.ContainerSpec.Image}}' {web}",
        purpose: { en: 'See which image a rollback would bring back.', ko: '롤백하면 어떤 이미지로 돌아가는지 봐요.' },
      },
      {
        run: 'docker service ps {web}',
        purpose: { en: 'Find the tag that ran before it.', ko: '그 전에 실행되던 태그를 찾아요.' },
      },
      {
        run: 'docker service logs --tail 3 {web}',
        purpose: { en: 'Confirm that the new code is what fails.', ko: '실패하는 것이 새 코드인지 확인해요.' },
      },
    ],
    evidence: 'TypeError: formatDate',
    repairs: [
      {
        name: {
          en: 'Put the last good tag in the stack file and deploy it.',
          ko: '스택 파일의 태그를 마지막 정상 버전으로 바꿔서 배포하세요.',
        },
        commands: deployLastGoodTag,
      },
    ],
    workarounds: [['docker service rollback -d {web}', 'docker service update -d --image {image}:{tag} {web}']],
  }),
};
