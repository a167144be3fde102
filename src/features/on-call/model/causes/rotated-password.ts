import type { Cause } from '../cause.ts';
import { laterUpdate, withoutRollback } from '../changes.ts';
import { remarks } from '../remarks.ts';

const password = 'amber-falcon-97';
const inDatabase = 'docker exec $(docker ps -qf name={db})';

export const rotatedPassword: Cause = {
  id: 'rotated-password',
  level: 3,
  lesson: 'secrets',
  area: 'database',
  details: () => ({
    before: { commands: [`printf ${password} | docker secret create db_password_v2 -`] },
    inject: {
      edits: [{ from: '\n  db_password:\n', to: '\n  db_password:\n    name: db_password_v2\n' }],
      commands: [laterUpdate('web')],
    },
    commit: 'Rotate credentials',
    symptom: { failure: 'error', extent: 'all' },
    remarks: remarks.security,
    title: {
      en: 'The password was changed in the secret, but not in the database',
      ko: '비밀번호를 시크릿에서만 바꾸고 데이터베이스에서는 바꾸지 않았어요',
    },
    event: {
      en: 'The application and the database are switched to `db_password_v2`, a secret with a new password.',
      ko: '애플리케이션과 데이터베이스의 시크릿을 새 비밀번호가 담긴 `db_password_v2`로 교체해요.',
    },
    explanation: withoutRollback({
      en: 'Both services had the same new secret, so the configuration looked right. But PostgreSQL uses `POSTGRES_PASSWORD_FILE` only when it creates a database in an empty volume. After that the password is part of the data, so the server still expected the old one.',
      ko: '두 서비스가 같은 새 시크릿을 받았으니 설정만 보면 문제가 없었어요. 그런데 PostgreSQL은 빈 볼륨에 데이터베이스를 처음 만들 때만 `POSTGRES_PASSWORD_FILE`을 사용해요. 그 뒤로는 비밀번호가 데이터의 일부라서, 서버는 여전히 예전 비밀번호를 요구했어요.',
    }),
    prevention: {
      en: 'Rotate a password in the database too, with `ALTER USER`. To avoid a gap, create a second user, switch to it, and then remove the first.',
      ko: '비밀번호를 교체할 때는 `ALTER USER`로 데이터베이스에서도 바꾸세요. 무중단으로 하려면 새 사용자를 만들어 옮긴 뒤 예전 사용자를 지우세요.',
    },
    hints: [
      {
        en: "Every task is running. Read the application's log, then check where that setting comes from.",
        ko: '태스크는 모두 실행 중이에요. 애플리케이션 로그를 읽고, 문제가 된 설정이 어디에서 오는지 따라가 보세요.',
      },
      {
        en: 'The secret has a new password, but the database still has the old one. In its container on {dbHost}, `psql -U {stack}` needs no password, and `ALTER USER` sets one.',
        ko: '시크릿에는 새 비밀번호가, 데이터베이스에는 예전 비밀번호가 있어요. {dbHost}의 데이터베이스 컨테이너 안에서는 비밀번호 없이 `psql -U {stack}` 명령으로 접속해 `ALTER USER`를 실행할 수 있어요.',
      },
    ],
    diagnosis: [
      {
        run: 'grep -A2 "^  db_password:" {file}',
        purpose: { en: 'Notice that the secret has been replaced.', ko: '시크릿이 교체된 것을 확인해요.' },
      },
      {
        run: 'docker service logs --tail 3 {web}',
        purpose: { en: 'See that the database rejects it.', ko: '데이터베이스가 그 비밀번호를 거부하는 것을 봐요.' },
      },
    ],
    evidence: 'password authentication failed',
    repairs: [
      {
        name: { en: 'Set the new password in the database.', ko: '데이터베이스에도 새 비밀번호를 설정하세요.' },
        commands: [
          { host: '{dbHost}', line: `${inDatabase} cat /run/secrets/db_password` },
          { host: '{dbHost}', line: `${inDatabase} psql -U {stack} -c "ALTER USER {stack} PASSWORD '${password}'"` },
        ],
      },
      {
        name: {
          en: "Go back to the old secret, if it hasn't leaked.",
          ko: '예전 비밀번호가 유출된 것이 아니라면 예전 시크릿으로 되돌리세요.',
        },
        commands: ["sed -i '/name: db_password_v2/d' {file}", '{deploy}'],
      },
    ],
    workarounds: [['docker service update -d --secret-rm db_password_v2 --secret-add db_password {web}']],
  }),
};
