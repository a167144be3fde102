import { dbPassword } from '../apps/parts.ts';
import { webIsDown, type Cause } from '../cause.ts';
import { remarks } from '../remarks.ts';

const secret = '{stack}_db_password';

export const renamedSecret: Cause = {
  id: 'renamed-secret',
  level: 1,
  lesson: 'secrets',
  area: 'web',
  excludes: ['rotated-password'],
  details: (app) => ({
    before: { commands: [`printf ${dbPassword} | docker secret create ${secret} -`] },
    inject: {
      edits: [
        { service: 'web', from: '- db_password', to: `- ${secret}` },
        { from: '\nsecrets:\n', to: `\nsecrets:\n  ${secret}:\n    external: true\n` },
      ],
    },
    commit: 'Follow the naming convention for secrets',
    symptom: webIsDown(app),
    remarks: remarks.cleanUp,
    title: {
      en: 'A secret was mounted under a different name',
      ko: '시크릿이 프로그램이 찾는 것과 다른 이름으로 마운트됐어요',
    },
    event: {
      en: `\`{web}\` is switched to \`${secret}\`, a copy of its secret with a clearer name.`,
      ko: `\`{web}\` 서비스의 시크릿을, 내용은 같고 이름만 정리한 \`${secret}\` 시크릿으로 바꿔요.`,
    },
    explanation: {
      en: `Unless you give it a \`target\`, a secret's file is named after the secret. The password moved to \`/run/secrets/${secret}\`, while the application still read \`/run/secrets/db_password\` and exited. With \`parallelism: 0\`, the update had replaced all tasks at once.`,
      ko: `\`target\`을 지정하지 않으면 시크릿의 이름이 곧 파일 이름이 돼요. 비밀번호는 \`/run/secrets/${secret}\` 파일로 옮겨 갔는데, 애플리케이션은 여전히 \`/run/secrets/db_password\`를 읽으려다 종료됐어요. \`parallelism: 0\`이라 모든 태스크가 한꺼번에 교체됐고요.`,
    },
    prevention: {
      en: "Give every secret a fixed `target`, so that you can replace it without changing the file's path.",
      ko: '시크릿마다 `target`을 고정해 두세요. 그러면 시크릿을 교체해도 파일 경로가 바뀌지 않아요.',
    },
    hints: [
      {
        en: "One service's tasks keep exiting. Read the last thing that they print.",
        ko: '태스크가 계속 종료되는 서비스가 있어요. 종료 직전의 로그를 읽어 보세요.',
      },
      {
        en: 'Compare the file that `{web}` tries to read with the name of the secret that it gets.',
        ko: '`{web}` 서비스가 읽으려는 파일과 실제로 받는 시크릿의 이름을 비교해 보세요.',
      },
    ],
    diagnosis: [
      {
        run: 'grep -n db_password {file}',
        purpose: { en: 'See which secret each service gets.', ko: '서비스마다 어떤 시크릿을 받는지 봐요.' },
      },
      {
        run: 'docker service logs --tail 2 {web}',
        purpose: { en: 'Compare that with the file that it looks for.', ko: '프로그램이 찾는 파일과 비교해요.' },
      },
    ],
    evidence: 'cannot read /run/secrets/db_password',
    repairs: [
      {
        name: {
          en: 'Mount the secret under the old name with `target`.',
          ko: '`target`을 지정해서 시크릿을 예전 이름으로 마운트하세요.',
        },
        commands: [`sed -i 's/- ${secret}/- source: ${secret}\\n        target: db_password/' {file}`, '{deploy}'],
      },
    ],
    workarounds: [
      ['docker service rollback -d {web}'],
      ['docker service update -d --secret-add db_password {web}'],
      [`docker service update -d --env-add DB_PASSWORD_FILE=/run/secrets/${secret} {web}`],
    ],
  }),
};
