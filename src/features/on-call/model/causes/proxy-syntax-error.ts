import type { Cause } from '../cause.ts';
import { remarks } from '../remarks.ts';

export const proxySyntaxError: Cause = {
  id: 'proxy-syntax-error',
  level: 1,
  lesson: 'configs',
  area: 'entry',
  fits: ({ services }) => services.proxy !== undefined,
  details: () => ({
    inject: {
      edits: [
        { file: 'site.conf', from: '    access_log off;', to: '    client_max_body_size 20m\n    access_log off;' },
        { from: '_site_v1', to: '_site_v2' },
      ],
    },
    symptom: { failure: 'refused', extent: 'all' },
    remarks: remarks.release,
    title: {
      en: 'A missing semicolon kept the proxy from starting',
      ko: '세미콜론 하나가 빠져서 프록시가 뜨지 못했어요',
    },
    event: {
      en: 'A new proxy config is deployed with no semicolon after `client_max_body_size 20m`.',
      ko: '`client_max_body_size 20m` 뒤에 세미콜론이 빠진 새 프록시 컨피그가 배포돼요.',
    },
    explanation: {
      en: "Swarm doesn't look inside a config, so the deployment was accepted, and each new nginx exited as soon as it read the file. With `parallelism: 0`, the update replaced all tasks at once, which left no old one to serve users.",
      ko: '스웜은 컨피그의 내용을 검사하지 않아요. 그래서 배포는 받아들여졌지만, 새 nginx는 파일을 읽자마자 종료됐어요. `parallelism: 0` 설정 때문에 모든 태스크가 한꺼번에 교체돼서, 요청을 받아 줄 예전 태스크도 남지 않았어요.',
    },
    prevention: {
      en: 'Test a config with `nginx -t` before you deploy it. Update one task at a time, with `failure_action: rollback`.',
      ko: '배포하기 전에 `nginx -t`로 컨피그를 검사하세요. 태스크는 하나씩 업데이트하고 `failure_action: rollback`을 설정하세요.',
    },
    hints: [
      {
        en: "One service's tasks keep exiting. Read what they print before they do.",
        ko: '태스크가 계속 종료되는 서비스가 있어요. 종료되기 전에 남긴 로그를 읽어 보세요.',
      },
      {
        en: 'nginx rejects `site.conf`. Look at the line that it names, and at the one above it.',
        ko: 'nginx가 `site.conf` 파일을 거부해요. 오류에 나온 줄과 바로 윗줄을 보세요.',
      },
    ],
    diagnosis: [
      {
        run: 'docker service logs --tail 3 {proxy}',
        purpose: { en: 'Read why nginx exits.', ko: 'nginx가 종료되는 이유를 읽어요.' },
      },
    ],
    evidence: '\\[emerg\\].*client_max_body|client_max_body_size 20m\\s*$',
    repairs: [
      {
        name: {
          en: 'Correct `site.conf`, and deploy it under a new config name.',
          ko: '`site.conf` 파일을 고치고, 컨피그 이름을 바꿔서 배포하세요.',
        },
        commands: [
          "sed -i 's/size 20m$/size 20m;/' {folder}/site.conf",
          "sed -i 's/_site_v2/_site_v3/' {file}",
          '{deploy}',
        ],
      },
    ],
    workarounds: [['docker service rollback -d {proxy}']],
  }),
};
