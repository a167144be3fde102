import type { Cause } from '../cause.ts';
import { psql } from '../changes.ts';
import { remarks } from '../remarks.ts';

const secret = 'db_password_q4';
const password = 'violet-heron-25';

export const undeployedPassword: Cause = {
  id: 'undeployed-password',
  level: 2,
  isStubborn: true,
  lesson: 'secrets',
  area: 'database',
  excludes: ['renamed-secret'],
  details: () => ({
    inject: {
      commands: [
        `printf ${password} | docker secret create ${secret} -`,
        { host: '{dbHost}', line: `${psql} -c "ALTER USER {stack} PASSWORD '${password}'"` },
      ],
    },
    history: [
      `docker secret create ${secret} -`,
      { host: '{dbHost}', line: String.raw`docker exec -it $(docker ps -qf name={db}) psql -U {stack} -c '\password'` },
    ],
    symptom: { failure: 'error', extent: 'all' },
    remarks: remarks.security,
    title: {
      en: "The database's new password was never deployed",
      ko: '데이터베이스의 새 비밀번호가 배포되지 않았어요',
    },
    event: {
      en: "The database gets a new password. It's saved as a secret, which no service uses.",
      ko: '데이터베이스의 비밀번호가 바뀌어요. 새 비밀번호는 시크릿으로 저장되지만 어느 서비스도 쓰지 않아요.',
    },
    explanation: {
      en: 'The rotation stopped halfway. The database had the new password, and so did a new secret, but `{web}` still mounted the old one. Nothing had been deployed, so there was nothing to roll back.',
      ko: '비밀번호 교체가 중간에 멈췄어요. 데이터베이스와 새 시크릿에는 새 비밀번호가 들어갔지만, `{web}` 서비스는 여전히 예전 시크릿을 마운트했어요. 배포한 것이 없으니 롤백할 것도 없었어요.',
    },
    prevention: {
      en: 'Rotate with two accounts: deploy the new one first, and disable the old one once nothing uses it.',
      ko: '계정 두 개로 교체하세요. 새 계정을 먼저 배포하고, 예전 계정은 쓰는 곳이 없어진 뒤에 막으세요.',
    },
    hints: [
      {
        en: 'Read the log of `{web}`, then look for what has changed recently outside the stack file.',
        ko: '`{web}` 서비스의 로그를 읽고, 스택 파일 밖에서 최근에 바뀐 것을 찾아보세요.',
      },
      {
        en: "The database has a new password. `docker secret ls` shows where it's kept.",
        ko: '데이터베이스의 비밀번호가 바뀌었어요. 새 비밀번호가 어디에 있는지는 `docker secret ls`로 알 수 있어요.',
      },
    ],
    diagnosis: [
      {
        run: 'docker service logs --tail 3 {web}',
        purpose: { en: "Read the application's error.", ko: '애플리케이션의 오류를 읽어요.' },
      },
      {
        run: 'docker secret ls',
        purpose: { en: 'Look for a newer password.', ko: '더 새로운 비밀번호가 있는지 찾아요.' },
      },
    ],
    evidence: 'password authentication failed|db_password_q4',
    repairs: [
      {
        name: {
          en: 'Deploy the new secret under the old name.',
          ko: '새 시크릿을 예전 이름으로 마운트해서 배포하세요.',
        },
        commands: [String.raw`sed -i 's/^  db_password:$/&\n    name: ${secret}/' {file}`, '{deploy}'],
      },
    ],
    workarounds: [
      [`docker service update -d --secret-rm db_password --secret-add source=${secret},target=db_password {web}`],
    ],
  }),
};
