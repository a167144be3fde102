import type { Cause } from '../cause.ts';
import { remarks } from '../remarks.ts';

export const wrongProxyUpstream: Cause = {
  id: 'wrong-proxy-upstream',
  level: 2,
  lesson: 'configs',
  area: 'entry',
  // Without a running upstream, the proxy logs a failed lookup instead of the port.
  excludes: ['web'],
  fits: ({ services }) => services.proxy !== undefined,
  details: () => ({
    inject: {
      edits: [
        { file: 'site.conf', from: '{webKey}:8080', to: '{webKey}:8000' },
        { from: '_site_v1', to: '_site_v2' },
      ],
    },
    commit: 'Adopt the shared nginx template',
    symptom: { failure: 'error', extent: 'all' },
    remarks: remarks.release,
    title: { en: 'The proxy forwarded requests to the wrong port', ko: '프록시가 요청을 엉뚱한 포트로 전달했어요' },
    event: {
      en: 'A new proxy config is deployed with `{webKey}:8000` as its upstream.',
      ko: '업스트림을 `{webKey}:8000`으로 적은 새 프록시 컨피그가 배포돼요.',
    },
    explanation: {
      en: "`{web}` listens on port 8080, so it refused the proxy's connections to port 8000, and nginx answered with 502 Bad Gateway. The config was valid, so nginx started and the update completed. Configs are immutable, which is why the corrected file needs a new name.",
      ko: '`{web}` 서비스는 8080번 포트에서 기다리기 때문에 8000번으로 온 프록시의 연결은 거부됐고, nginx는 502 Bad Gateway로 응답했어요. 문법에는 문제가 없어서 nginx도 잘 뜨고 업데이트도 끝났어요. 컨피그는 수정할 수 없으니, 고친 파일은 새 이름으로 배포해야 해요.',
    },
    prevention: {
      en: 'Give the proxy a health check that requests a page through to the application, so that a bad config stops the update.',
      ko: '애플리케이션까지 거치는 요청으로 프록시의 헬스 체크를 만드세요. 그러면 잘못된 컨피그를 배포해도 업데이트가 중간에 멈춰요.',
    },
    hints: [
      {
        en: "Look at which program sends the error page, and read that program's logs.",
        ko: '오류 페이지를 보내는 프로그램이 무엇인지 보고, 그 프로그램의 로그를 읽어 보세요.',
      },
      {
        en: 'Compare the upstream in `site.conf` with the port that `{web}` listens on.',
        ko: '`site.conf` 파일의 업스트림과 `{web}` 서비스가 실제로 쓰는 포트를 비교해 보세요.',
      },
    ],
    diagnosis: [
      {
        run: 'docker service logs {web} 2>&1 | grep listening',
        purpose: { en: 'See which port the application listens on.', ko: '애플리케이션이 어느 포트를 쓰는지 봐요.' },
      },
      {
        run: 'docker service logs --tail 3 {proxy}',
        purpose: { en: 'See where the proxy connects to.', ko: '프록시가 어디에 접속하는지 봐요.' },
      },
    ],
    evidence: '{webKey}:8000|\\d:8000/',
    repairs: [
      {
        name: {
          en: 'Correct `site.conf`, and deploy it under a new config name.',
          ko: '`site.conf` 파일을 고치고, 컨피그 이름을 바꿔서 배포하세요.',
        },
        commands: ["sed -i 's/:8000/:8080/' {folder}/site.conf", "sed -i 's/_site_v2/_site_v3/' {file}", '{deploy}'],
      },
    ],
    workarounds: [['docker service rollback -d {proxy}']],
  }),
};
