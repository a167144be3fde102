import type { Cause } from '../cause.ts';
import { remarks } from '../remarks.ts';

export const wrongDatabaseHost: Cause = {
  id: 'wrong-database-host',
  level: 2,
  lesson: 'service-discovery',
  area: 'web',
  // The application uses its cache first, so its log wouldn't get as far as the database.
  excludes: ['cache'],
  details: () => ({
    inject: { edits: [{ service: 'web', from: 'DB_HOST: {dbKey}', to: 'DB_HOST: localhost' }] },
    commit: 'Sync the settings with development',
    symptom: { failure: 'error', extent: 'all' },
    remarks: remarks.smallChange,
    title: {
      en: 'The application looked for its database on localhost',
      ko: '애플리케이션이 localhost에서 데이터베이스를 찾았어요',
    },
    event: {
      en: "The stack is deployed with `DB_HOST: localhost`, a setting from a developer's laptop.",
      ko: '개발자 노트북에서 쓰던 `DB_HOST: localhost` 설정이 그대로 배포돼요.',
    },
    explanation: {
      en: 'Inside a container, `localhost` is the container itself, and no database listens there. Other services are reached by name. The tasks started normally, so Swarm saw nothing wrong.',
      ko: '컨테이너 안에서 `localhost`는 그 컨테이너 자신이고, 거기에는 데이터베이스가 없어요. 다른 서비스에는 이름으로 접속해야 해요. 태스크는 정상적으로 시작됐기 때문에 스웜은 문제를 알아채지 못했어요.',
    },
    prevention: {
      en: 'Keep local settings in a separate file, and request a real page after each deployment.',
      ko: '로컬 설정은 별도 파일에 두고, 배포할 때마다 실제 페이지를 요청해 확인하세요.',
    },
    hints: [
      {
        en: 'The tasks are running, but they answer with an error. Read their logs.',
        ko: '태스크는 실행 중인데 오류로 응답해요. 로그를 읽어 보세요.',
      },
      {
        en: "`{web}` connects to the wrong host for its database. Compare `DB_HOST` with the database service's name.",
        ko: '`{web}` 서비스가 엉뚱한 호스트에서 데이터베이스를 찾아요. `DB_HOST` 값을 데이터베이스 서비스 이름과 비교해 보세요.',
      },
    ],
    diagnosis: [
      {
        run: 'docker service logs --tail 3 {web}',
        purpose: { en: 'Read why the requests fail.', ko: '요청이 실패하는 이유를 읽어요.' },
      },
    ],
    evidence: 'database at localhost|DB_HOST[=:] ?localhost',
    repairs: [
      {
        name: { en: 'Correct the stack file and deploy it.', ko: '스택 파일을 고쳐서 다시 배포하세요.' },
        commands: ["sed -i 's/DB_HOST: localhost/DB_HOST: {dbKey}/' {file}", '{deploy}'],
      },
    ],
    workarounds: [['docker service update -d --env-add DB_HOST={db} {web}'], ['docker service rollback -d {web}']],
  }),
};
