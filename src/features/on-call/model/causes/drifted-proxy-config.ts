import type { Cause } from '../cause.ts';
import { onEveryHost } from '../changes.ts';
import { entryOf } from '../entry.ts';
import { remarks } from '../remarks.ts';

const folder = '/srv/{stack}/nginx';
const reload = 'docker exec $(docker ps -qf name={proxy}) nginx -s reload';

export const driftedProxyConfig: Cause = {
  id: 'drifted-proxy-config',
  level: 2,
  isStubborn: true,
  lesson: 'configs',
  area: 'entry',
  excludes: ['swarm', 'node'],
  // Only a global proxy is sure to run on the node.
  fits: (app) => entryOf(app).usesHostMode,
  details: () => ({
    before: {
      edits: [
        {
          service: 'proxy',
          from: '    configs:\n      - source: site\n        target: /etc/nginx/conf.d/default.conf\n',
          to: `    volumes:\n      - ${folder}:/etc/nginx/conf.d:ro\n`,
        },
      ],
      commands: onEveryHost(`mkdir -p ${folder} && scp {manager}:{folder}/site.conf ${folder}/`),
    },
    inject: {
      commands: [
        { host: '{worker}', line: `sed -i 's/{webKey}:8080/{webKey}-profiler:8080/' ${folder}/site.conf && ${reload}` },
      ],
    },
    history: [`vi ${folder}/site.conf`, reload].map((line) => ({ host: '{worker}', line })),
    symptom: { failure: 'error', extent: 'some' },
    remarks: remarks.testing,
    title: {
      en: "One node's copy of the proxy configuration had been edited",
      ko: '노드 하나의 프록시 설정만 수정돼 있었어요',
    },
    event: {
      en: 'The proxy on {worker} is left pointing at a profiler that no longer runs.',
      ko: '{worker}의 프록시가 이제는 없는 프로파일러를 가리킨 채로 남아요.',
    },
    explanation: {
      en: "`{proxy}` reads its configuration from a folder on each host. A developer edited the copy on {worker} to profile the application, and didn't change it back. Neither Git nor the service's spec showed the change, and no deployment would undo it.",
      ko: '`{proxy}` 서비스는 호스트마다 있는 폴더에서 설정을 읽어요. 개발자가 프로파일링을 하려고 {worker}의 파일을 고친 뒤 되돌리지 않았어요. 이 변경은 Git에도 서비스 스펙에도 남지 않았고, 다시 배포해도 사라지지 않았어요.',
    },
    prevention: {
      en: "Distribute configuration as a Swarm config. It's immutable, and the same on every node.",
      ko: '설정 파일은 스웜 컨피그로 배포하세요. 수정할 수 없고 모든 노드에서 내용이 같아요.',
    },
    hints: [
      {
        en: 'Users connect to all three nodes. Do all three answer alike?',
        ko: '사용자는 세 노드 모두로 접속해요. 세 노드의 응답이 모두 같은가요?',
      },
      {
        en: 'The proxy on {worker} mounts a configuration that differs from the one in Git.',
        ko: '{worker}의 프록시가 마운트한 설정이 Git에 있는 것과 달라요.',
      },
    ],
    diagnosis: [
      {
        run: 'for node in 101 102 103; do curl -sSm 3 {scheme}://192.168.99.$node:{port}; done',
        purpose: { en: 'Ask each node in turn.', ko: '노드마다 요청을 보내 봐요.' },
      },
      {
        run: `ssh {worker} cat ${folder}/site.conf | diff {folder}/site.conf -`,
        purpose: {
          en: "Compare that node's configuration with the original.",
          ko: '그 노드의 설정을 원본과 비교해요.',
        },
      },
    ],
    evidence: '{webKey}-profiler',
    repairs: [
      {
        name: { en: 'Restore the file, and reload nginx.', ko: '파일을 되돌리고 nginx 설정을 다시 읽게 하세요.' },
        commands: [`scp {folder}/site.conf {worker}:${folder}/`, { host: '{worker}', line: reload }],
      },
    ],
    workarounds: [
      [
        { host: '{worker}', line: `sed -i s/-profiler// ${folder}/site.conf` },
        'docker service update -d --force {proxy}',
      ],
    ],
  }),
};
