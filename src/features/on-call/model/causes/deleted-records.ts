import type { Cause } from '../cause.ts';
import { remarks } from '../remarks.ts';

const backup = '/var/backups/{stack}.sql';

const script = `# Run this on the database's node. TEST_ROWS is the WHERE clause.
db=$(docker ps -qf name={db})
mkdir -p /var/backups
docker exec $db pg_dump --inserts -U {stack} > ${backup}
docker exec $db psql -U {stack} -c "DELETE FROM {records} $TEST_ROWS"
`;

export const deletedRecords: Cause = {
  id: 'deleted-records',
  level: 2,
  isStubborn: true,
  lesson: 'stack-data',
  area: 'database',
  excludes: ['swarm', 'network'],
  details: () => ({
    inject: {
      commands: [
        `cat > {folder}/purge.sh <<'END'\n${script}END`,
        'ssh {dbHost} sh < {folder}/purge.sh > {folder}/purge.log',
      ],
    },
    commit: 'Add a script that purges test data',
    history: ['vi {folder}/purge.sh', 'ssh {dbHost} sh < {folder}/purge.sh > {folder}/purge.log'],
    symptom: { failure: 'wrong page', extent: 'some', isOnlyRecords: true },
    remarks: remarks.cleanUp,
    title: { en: 'A clean-up script deleted real data', ko: '정리 스크립트가 실제 데이터를 지웠어요' },
    event: {
      en: '`purge.sh` makes a backup, then deletes every row of `{records}`.',
      ko: '`purge.sh`가 백업을 만든 뒤 `{records}` 테이블의 행을 모두 지워요.',
    },
    explanation: {
      en: "`purge.sh` took its condition from a variable, and `ssh` doesn't pass variables on. So it deleted every row of `{records}` instead of the test data. The swarm was healthy throughout, and only the backup could bring the rows back.",
      ko: '`purge.sh`는 삭제 조건을 환경 변수에서 읽는데, `ssh`는 환경 변수를 전달하지 않아요. 그래서 테스트 데이터 대신 `{records}` 테이블의 행이 모두 지워졌어요. 스웜은 내내 정상이었고, 데이터는 백업으로만 되살릴 수 있었어요.',
    },
    prevention: {
      en: "Start scripts with `set -eu`, and practice restoring. Restore only what's missing, so that newer rows survive.",
      ko: '스크립트는 `set -eu`로 시작하고, 복원을 미리 연습해 두세요. 그 뒤에 들어온 데이터가 남도록 없어진 것만 복원하세요.',
    },
    hints: [
      {
        en: 'The list at `{url}/{records}` is short for a site that has run for weeks. What was done recently?',
        ko: '몇 주째 운영한 사이트치고는 `{url}/{records}` 목록이 짧아요. 최근에 어떤 작업이 있었나요?',
      },
      {
        en: '`purge.sh` deleted too much, but it made a backup on {dbHost} first.',
        ko: '`purge.sh`가 너무 많이 지웠지만, 그 전에 {dbHost}에 백업을 남겼어요.',
      },
    ],
    diagnosis: [
      {
        run: 'git -C {folder} log --stat -n 2',
        purpose: { en: 'See what changed last.', ko: '마지막으로 바뀐 것을 봐요.' },
      },
      {
        run: 'cat {folder}/purge.sh {folder}/purge.log',
        purpose: { en: 'Read what the script did.', ko: '스크립트가 한 일을 읽어요.' },
      },
    ],
    evidence: '^DELETE \\d{3}|DELETE FROM {records} \\$',
    repairs: [
      {
        name: { en: 'Insert the deleted rows from the backup.', ko: '지워진 행을 백업에서 다시 넣으세요.' },
        commands: [
          {
            host: '{dbHost}',
            line: `grep '^INSERT INTO.*{records}' ${backup} | docker exec -i $(docker ps -qf name={db}) psql -q -U {stack}`,
          },
        ],
      },
    ],
    workarounds: [],
  }),
};
