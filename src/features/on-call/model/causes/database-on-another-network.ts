import type { Cause } from '../cause.ts';
import { withoutRollback } from '../changes.ts';
import { remarks } from '../remarks.ts';

export const databaseOnAnotherNetwork: Cause = {
  id: 'database-on-another-network',
  level: 2,
  lesson: 'overlay-networks',
  area: 'database',
  details: () => ({
    inject: {
      edits: [
        { service: 'db', from: '- backend', to: '- storage' },
        { from: '\n  backend:\n', to: '\n  storage:\n  backend:\n' },
      ],
      commands: ['docker service update -d --label-add reviewed=true {db}'],
    },
    commit: 'Isolate the database',
    symptom: { failure: 'error', extent: 'all' },
    remarks: remarks.security,
    title: {
      en: "The database was taken off the application's network",
      ko: '데이터베이스가 애플리케이션의 네트워크에서 빠졌어요',
    },
    event: {
      en: "`{db}` moves to a network of its own, but `{web}` isn't attached to it.",
      ko: '`{db}` 서비스를 전용 네트워크로 옮기면서 `{web}` 서비스는 그 네트워크에 연결하지 않아요.',
    },
    explanation: withoutRollback({
      en: "Services can find and reach each other only on a network that they share. `{db}` was running normally on `{stack}_storage`, but `{web}` isn't on that network, so for its tasks the name `{dbKey}` didn't exist.",
      ko: '서비스는 같은 네트워크에 있어야 서로 이름을 찾고 접속할 수 있어요. `{db}` 서비스는 `{stack}_storage` 네트워크에서 정상적으로 실행 중이었지만, 그 네트워크에 없는 `{web}` 서비스에서는 `{dbKey}` 이름이 조회되지 않았어요.',
    }),
    prevention: {
      en: 'To move a service, first attach it and its clients to the new network. Remove the old one in a later deployment.',
      ko: '서비스를 옮길 때는 그 서비스와 클라이언트를 새 네트워크에 먼저 연결하고, 예전 네트워크는 다음 배포에서 빼세요.',
    },
    hints: [
      {
        en: 'Read the logs of `{web}`. When does the name of a running service fail to resolve?',
        ko: '`{web}` 서비스의 로그를 읽어 보세요. 실행 중인 서비스의 이름이 조회되지 않는 것은 어떤 경우일까요?',
      },
      {
        en: '`{web}` and `{db}` have no network in common.',
        ko: '`{web}` 서비스와 `{db}` 서비스가 함께 쓰는 네트워크가 없어요.',
      },
    ],
    diagnosis: [
      {
        run: 'docker service logs --tail 3 {web}',
        purpose: { en: 'Read why the requests fail.', ko: '요청이 실패하는 이유를 읽어요.' },
      },
      {
        run: 'docker service inspect --pretty {web} {db} | grep -E "^(Name|Networks):"',
        purpose: { en: "Compare the two services' networks.", ko: '두 서비스의 네트워크를 비교해요.' },
      },
    ],
    evidence: '- storage\\s*$|Networks: {stack}_storage',
    repairs: [
      {
        name: {
          en: 'Put the database back on `backend`, and deploy the stack.',
          ko: '데이터베이스를 다시 `backend` 네트워크에 연결하고 스택을 배포하세요.',
        },
        commands: ["sed -i 's/- storage/- backend/' {file}", '{deploy}'],
      },
    ],
    workarounds: [
      ['docker service update -d --network-add {stack}_storage {web}'],
      ['docker service update -d --network-add name={stack}_backend,alias={dbKey} {db}'],
    ],
  }),
};
