import type { Cause } from '../cause.ts';
import { remarks } from '../remarks.ts';

export const missingImageTag: Cause = {
  id: 'missing-image-tag',
  level: 1,
  lesson: 'services-and-tasks',
  area: 'database',
  details: () => ({
    inject: { edits: [{ service: 'db', from: 'postgres:16-alpine', to: 'postgres:16.4-apline' }] },
    symptom: { failure: 'error', extent: 'all' },
    remarks: remarks.updates,
    title: { en: "The database's image tag didn't exist", ko: '데이터베이스 이미지에 없는 태그를 지정했어요' },
    event: {
      en: 'The stack is deployed with `postgres:16.4-apline`, a typo for `16.4-alpine`.',
      ko: '`16.4-alpine`을 잘못 입력한 `postgres:16.4-apline` 이미지로 스택이 배포돼요.',
    },
    explanation: {
      en: "Swarm accepts an image that it can't find in the registry, because a node might have a copy. It stopped the old database first, and only then did the node fail to pull the new image. The update paused, but pausing doesn't bring the old task back.",
      ko: '스웜은 레지스트리에서 찾지 못한 이미지도 받아들여요. 노드에 이미 있을 수도 있거든요. 그래서 기존 데이터베이스를 먼저 내렸고, 그다음에야 노드가 새 이미지를 받지 못했어요. 업데이트는 일시 정지됐지만, 그렇다고 이전 태스크가 돌아오지는 않아요.',
    },
    prevention: {
      en: 'Pull an image before you deploy it, and set `failure_action: rollback` so that a failed update undoes itself.',
      ko: '배포하기 전에 이미지를 받을 수 있는지 확인하고, 실패한 업데이트가 저절로 되돌아가도록 `failure_action: rollback`을 설정하세요.',
    },
    hints: [
      {
        en: 'One service has no running task. Read the errors in its task list.',
        ko: '실행 중인 태스크가 없는 서비스가 있어요. 태스크 목록의 오류를 읽어 보세요.',
      },
      {
        en: "The node can't find the image for `{db}`. Read its tag letter by letter.",
        ko: '노드가 `{db}` 서비스의 이미지를 찾지 못해요. 태그를 한 글자씩 읽어 보세요.',
      },
    ],
    diagnosis: [
      {
        run: 'docker service ps --no-trunc {db}',
        purpose: {
          en: "See why the database's tasks are rejected.",
          ko: '데이터베이스 태스크가 거부되는 이유를 봐요.',
        },
      },
    ],
    evidence: 'No such image: postgres|16\\.4-apline',
    repairs: [
      {
        name: { en: 'Correct the tag and deploy the stack.', ko: '태그를 고쳐서 스택을 다시 배포하세요.' },
        commands: ["sed -i 's/apline/alpine/' {file}", '{deploy}'],
      },
    ],
    workarounds: [['docker service rollback -d {db}'], ['docker service update -d --image postgres:16 {db}']],
  }),
};
