import { dbPassword } from '../apps/parts.ts';
import type { Cause } from '../cause.ts';
import { onEveryHost, psql } from '../changes.ts';
import { remarks } from '../remarks.ts';

const path = '/etc/{stack}/db_password';
const password = 'silver-otter-63';
const restart = 'docker service update -d --force {web}';

export const stalePasswordFile: Cause = {
  id: 'stale-password-file',
  level: 3,
  isStubborn: true,
  lesson: 'secrets',
  area: 'web',
  excludes: ['swarm', 'node', 'network', 'database', 'stale-hosts-entry'],
  details: () => ({
    before: {
      edits: [
        { service: 'web', from: '/run/secrets/db_password', to: path },
        {
          service: 'web',
          from: '    secrets:\n      - db_password\n',
          to: '    volumes:\n      - /etc/{stack}:/etc/{stack}:ro\n',
        },
      ],
      commands: onEveryHost(`mkdir -p /etc/{stack} && echo ${dbPassword} > ${path}`),
    },
    inject: {
      commands: [
        { host: '{dbHost}', line: `${psql} -c "ALTER USER {stack} PASSWORD '${password}'"` },
        `echo ${password} > ${path} && scp ${path} {dbHost}:${path}`,
        restart,
      ],
    },
    history: [`vi ${path}`, `scp ${path} {dbHost}:${path}`, restart],
    symptom: { failure: 'error', extent: 'some' },
    remarks: remarks.security,
    title: { en: 'One node kept the old password file', ko: '노드 하나에 예전 비밀번호 파일이 남아 있었어요' },
    event: {
      en: 'The database gets a new password, which is copied to two of the three nodes.',
      ko: '데이터베이스의 비밀번호가 바뀌고, 세 노드 중 두 곳에만 복사돼요.',
    },
    explanation: {
      en: "`{web}` reads its password from a bind mount, and Swarm doesn't copy those between nodes. The rotation missed {worker}, so the task there kept logging in with the old password, although all tasks had the same spec.",
      ko: '`{web}` 서비스는 바인드 마운트에서 비밀번호를 읽는데, 스웜은 그 파일을 노드 사이에 복사해 주지 않아요. 비밀번호를 바꿀 때 {worker|을/를} 빠뜨려서, 스펙이 모두 같은데도 그 노드의 태스크만 예전 비밀번호로 로그인했어요.',
    },
    prevention: {
      en: 'Keep passwords in Swarm secrets, which reach every node that needs them.',
      ko: '비밀번호는 스웜 시크릿으로 관리하세요. 필요한 노드에 빠짐없이 전달돼요.',
    },
    hints: [
      {
        en: 'All tasks have the same spec, but not all fail. What does a task take from its node?',
        ko: '태스크의 스펙은 모두 같은데 일부만 실패해요. 태스크가 노드에서 가져오는 것은 무엇인가요?',
      },
      {
        en: 'The password file on {worker} is out of date. `{web}` reads it only when it starts.',
        ko: '{worker}의 비밀번호 파일이 예전 것이에요. `{web}` 서비스는 시작할 때만 이 파일을 읽어요.',
      },
    ],
    diagnosis: [
      {
        run: 'for i in $(seq 6); do curl -sm 3 {url}; done',
        purpose: { en: 'See which tasks fail.', ko: '어느 태스크가 실패하는지 봐요.' },
      },
      {
        run: `ls -l ${path}; ssh {worker} ls -l ${path}; docker service logs --tail 3 {web}`,
        purpose: { en: "Compare the nodes' files, and read the error.", ko: '노드의 파일을 비교하고 오류를 읽어요.' },
      },
    ],
    evidence: '@{worker} .*password authentication failed|^\\S+ ERROR .*password authentication failed',
    repairs: [
      {
        name: {
          en: 'Copy the file to that node, and restart the tasks.',
          ko: '그 노드에 파일을 복사하고 태스크를 재시작하세요.',
        },
        commands: [`scp ${path} {worker}:${path}`, restart],
      },
    ],
    workarounds: [
      [
        `docker secret create current ${path}`,
        'docker service update -d --secret-add current --env-add DB_PASSWORD_FILE=/run/secrets/current {web}',
      ],
    ],
  }),
};
