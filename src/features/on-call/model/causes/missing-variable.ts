import { webIsDown, type Cause } from '../cause.ts';
import { deployLastGoodTag, releaseNextTag, updateOneAtATime } from '../changes.ts';
import { remarks } from '../remarks.ts';

export const missingVariable: Cause = {
  id: 'missing-variable',
  level: 1,
  lesson: 'failed-updates',
  area: 'web',
  details: (app) => ({
    own: { images: { '{image}:{nextTag}': { webApp: { ...app.image.webApp, requires: ['PUBLIC_URL'] } } } },
    before: { edits: [updateOneAtATime('web', '        failure_action: continue\n')] },
    inject: { edits: [releaseNextTag] },
    commit: 'Release {nextTag}',
    symptom: webIsDown(app),
    remarks: remarks.release,
    title: { en: 'A new release needed a variable that was not set', ko: '새 버전에 필요한 환경 변수가 없었어요' },
    event: {
      en: 'Release {nextTag} is deployed without `PUBLIC_URL`, which it requires.',
      ko: '{nextTag} 버전이 필수 환경 변수인 `PUBLIC_URL` 없이 배포돼요.',
    },
    explanation: {
      en: 'Release {nextTag} exits at once unless `PUBLIC_URL` is set, and only the image was changed in the stack file. Swarm would normally pause after the first failed task. But `{web}` has `failure_action: continue`, so it replaced every working task with one that crashes.',
      ko: '{nextTag} 버전은 `PUBLIC_URL`이 없으면 바로 종료되는데, 스택 파일에서는 이미지만 바꿨어요. 스웜은 보통 첫 태스크가 실패하면 업데이트를 일시 정지해요. 그런데 `{web}` 서비스는 `failure_action: continue`라서, 멀쩡한 태스크를 모두 시작하자마자 죽는 태스크로 교체했어요.',
    },
    prevention: {
      en: 'Add new settings before the release that needs them, and use `failure_action: rollback` instead of `continue`.',
      ko: '새 설정은 그 설정이 필요한 버전보다 먼저 배포하고, `failure_action`은 `continue` 대신 `rollback`으로 두세요.',
    },
    hints: [
      {
        en: "One service's tasks keep exiting. Read the last thing that they print.",
        ko: '태스크가 계속 종료되는 서비스가 있어요. 종료 직전의 로그를 읽어 보세요.',
      },
      {
        en: "The new release of `{web}` needs `PUBLIC_URL`. Set it to the site's address, or go back to {tag}.",
        ko: '`{web}` 서비스의 새 버전에는 `PUBLIC_URL`이 필요해요. 사이트 주소를 넣어 주거나 {tag} 버전으로 되돌리세요.',
      },
    ],
    diagnosis: [
      {
        run: 'docker service logs --tail 2 {web}',
        purpose: { en: 'Read why the tasks exit.', ko: '태스크가 종료되는 이유를 읽어요.' },
      },
    ],
    evidence: 'PUBLIC_URL is not set',
    repairs: [
      {
        name: {
          en: 'Add the variable to the stack file and deploy it.',
          ko: '스택 파일에 변수를 추가해서 배포하세요.',
        },
        commands: ["sed -i 's|^      DB_HOST:|      PUBLIC_URL: {url}\\n&|' {file}", '{deploy}'],
      },
      {
        name: { en: 'Deploy the previous release.', ko: '이전 버전을 배포하세요.' },
        commands: deployLastGoodTag,
      },
    ],
    workarounds: [['docker service rollback -d {web}'], ['docker service update -d --env-add PUBLIC_URL={url} {web}']],
  }),
};
