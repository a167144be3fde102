import type { Cause } from '../cause.ts';
import { addToService, laterUpdate, withoutRollback } from '../changes.ts';
import { remarks } from '../remarks.ts';

const password = 'quiet-meadow-18';

export const cachePassword: Cause = {
  id: 'cache-password',
  level: 2,
  lesson: 'secrets',
  area: 'cache',
  fits: ({ services }) => services.cache !== undefined,
  details: () => ({
    // The empty variable tells the learner how the application takes a password.
    inject: {
      edits: [addToService('cache', `    command: redis-server --requirepass ${password}\n`)],
      commands: [laterUpdate('cache')],
    },
    commit: 'Address the audit findings for the cache',
    symptom: { failure: 'error', extent: 'all' },
    remarks: remarks.security,
    title: {
      en: "The cache required a password that the application didn't have",
      ko: '캐시에 건 비밀번호를 애플리케이션은 몰랐어요',
    },
    event: {
      en: '`{cache}` is given a password, but `{web}` is not.',
      ko: '`{cache}` 서비스에 비밀번호를 걸면서 `{web}` 서비스에는 알려 주지 않아요.',
    },
    explanation: withoutRollback({
      en: "Redis started normally with its new password, so Swarm saw a successful update. But `{web}` still connected without one, and Redis answered each command with `NOAUTH`. Swarm watches each service on its own and doesn't know which ones depend on each other.",
      ko: 'Redis는 새 비밀번호로 정상적으로 시작됐고, 스웜이 보기에는 성공한 업데이트였어요. 그런데 `{web}` 서비스는 여전히 비밀번호 없이 접속해서, Redis가 모든 명령에 `NOAUTH`로 응답했어요. 스웜은 서비스를 하나씩 따로 볼 뿐, 서로 어떻게 의존하는지는 몰라요.',
    }),
    prevention: {
      en: 'Change a server and its clients in the same deployment. Keep the password in a secret that both use, since anyone who can inspect a service can read its command.',
      ko: '서버와 클라이언트는 한 번의 배포에서 함께 바꾸세요. 명령에 적은 비밀번호는 서비스를 조회하면 그대로 보이니, 양쪽이 함께 쓰는 시크릿에 두세요.',
    },
    hints: [
      {
        en: 'The tasks are running, but they answer with an error. Read their logs.',
        ko: '태스크는 실행 중인데 오류로 응답해요. 로그를 읽어 보세요.',
      },
      {
        en: '`{cache}` now requires a password. Find it in the stack file, and give it to `{web}`.',
        ko: '`{cache}` 서비스가 이제 비밀번호를 요구해요. 스택 파일에서 찾아 `{web}` 서비스에도 설정하세요.',
      },
    ],
    diagnosis: [
      {
        run: 'docker service logs --tail 3 {web}',
        purpose: { en: 'Read why the requests fail.', ko: '요청이 실패하는 이유를 읽어요.' },
      },
      {
        run: 'grep -E "requirepass|CACHE_" {file}',
        purpose: { en: 'Compare the settings on both sides.', ko: '양쪽의 설정을 비교해요.' },
      },
    ],
    evidence: 'NOAUTH|--requirepass',
    repairs: [
      {
        name: { en: 'Give the application the password.', ko: '애플리케이션에도 비밀번호를 설정하세요.' },
        commands: [`sed -i 's/CACHE_PASSWORD: ""/CACHE_PASSWORD: ${password}/' {file}`, '{deploy}'],
      },
    ],
    workarounds: [
      ['docker service update -d --args redis-server {cache}'],
      [`docker service update -d --env-add CACHE_PASSWORD=${password} {web}`],
    ],
  }),
};
