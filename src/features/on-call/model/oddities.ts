import { addToDeploy } from './changes.ts';
import type { Oddity } from './oddity.ts';

export const oddities: readonly Oddity[] = [
  {
    id: 'retired-service',
    service: '{stack}-legacy',
    commands: ['docker service create -d --name {stack}-legacy --replicas 0 nginx:1.25'],
    note: {
      en: '`{stack}-legacy` shows 0/0 because it was scaled to zero on purpose.',
      ko: '`{stack}-legacy` 서비스는 일부러 0개로 줄여 둔 것이라 0/0으로 보여요.',
    },
  },
  {
    id: 'finished-job',
    service: 'nightly-report',
    commands: ['docker service create -d --name nightly-report --mode replicated-job alpine echo report sent'],
    note: {
      en: '`nightly-report` has no running task because it is a job that has completed.',
      ko: '`nightly-report`는 이미 완료된 잡이라 실행 중인 태스크가 없어요.',
    },
  },
  {
    id: 'failed-experiment',
    service: 'export-test',
    commands: [
      `docker service create -d --name export-test --restart-condition none alpine sh -c 'echo "bucket not found"; exit 2'`,
    ],
    note: {
      en: '`export-test` failed, but nothing depends on it.',
      ko: '`export-test`는 실패했지만, 이 서비스에 의존하는 것은 없어요.',
    },
  },
  {
    id: 'waiting-for-gpu',
    service: 'thumbnails',
    commands: ['docker service create -d --name thumbnails --constraint node.labels.gpu==true alpine sleep 30d'],
    note: {
      en: "`thumbnails` is waiting for a node with a GPU. The application doesn't use it.",
      ko: '`thumbnails`는 GPU가 있는 노드를 기다리고 있어요. 애플리케이션은 이 서비스를 쓰지 않아요.',
    },
  },
  {
    id: 'telnet-rule',
    commands: [{ host: '{dbHost}', line: 'iptables -A INPUT -p tcp --dport 23 -j DROP' }],
    note: {
      en: 'The firewall on {dbHost} drops TCP port 23, which nothing here uses.',
      ko: '{dbHost}의 방화벽은 TCP 23번 포트를 막지만, 이 포트를 쓰는 것은 없어요.',
    },
  },
  {
    id: 'exited-container',
    commands: [{ host: '{worker}', line: `docker run -d --name debug-shell alpine sh -c 'exit 1'` }],
    note: {
      en: 'The exited container `debug-shell` on {worker} is left over from earlier work.',
      ko: '{worker}에 종료된 채 남아 있는 `debug-shell` 컨테이너는 예전 작업의 흔적이에요.',
    },
  },
  {
    id: 'unused-network',
    commands: ['docker network create -d overlay {stack}_backend_old'],
    note: {
      en: 'No service is attached to the network `{stack}_backend_old`.',
      ko: '`{stack}_backend_old` 네트워크에는 연결된 서비스가 없어요.',
    },
  },
  {
    id: 'unused-secret',
    commands: ['printf retired | docker secret create smtp_password_2024 -'],
    note: {
      en: 'No service uses the secret `smtp_password_2024`.',
      ko: '`smtp_password_2024` 시크릿을 쓰는 서비스는 없어요.',
    },
  },
  {
    id: 'alarming-label',
    commands: ['docker node update --label-add maintenance=planned {worker}'],
    note: {
      en: '{worker} has the label `maintenance=planned`, but no constraint refers to it.',
      ko: '{worker}에 `maintenance=planned` 라벨이 있지만, 이를 참조하는 제약 조건은 없어요.',
    },
  },
  {
    id: 'unused-variable',
    edits: [
      { service: 'web', from: '      DB_USER:', to: '      SEARCH_URL: http://search-old:9200/\n      DB_USER:' },
    ],
    note: {
      en: '`SEARCH_URL` in the stack file names a host that no longer exists, but `{web}` never reads that variable.',
      ko: '스택 파일의 `SEARCH_URL`은 이제 없는 호스트를 가리키지만, `{web}` 서비스는 이 변수를 읽지 않아요.',
    },
  },
  {
    id: 'commented-setting',
    edits: [
      {
        service: 'web',
        from: '      DB_NAME:',
        to: '      # DB_PORT: 6432  # TODO: try PgBouncer again\n      DB_NAME:',
      },
    ],
    note: {
      en: 'The `DB_PORT` line in the stack file is a comment, so it has no effect.',
      ko: '스택 파일의 `DB_PORT` 줄은 주석이라 아무 영향이 없어요.',
    },
  },
  {
    id: 'generous-limit',
    edits: [addToDeploy('web', '      resources:\n        limits:\n          memory: 256M\n')],
    note: {
      en: '`{web}` is limited to 256 MB of memory, which is far more than it uses.',
      ko: '`{web}` 서비스의 메모리는 256MB로 제한돼 있지만, 실제 사용량은 그보다 훨씬 적어요.',
    },
  },
  {
    id: 'explicit-restart-policy',
    edits: [addToDeploy('db', '      restart_policy:\n        delay: 5s\n        max_attempts: 0\n')],
    note: {
      en: '`max_attempts: 0` in the restart policy of `{db}` means no limit, which is the default.',
      ko: '`{db}` 서비스의 재시작 정책에 있는 `max_attempts: 0`은 횟수 제한이 없다는 뜻이고, 기본값과 같아요.',
    },
  },
  {
    id: 'development-file',
    commands: [
      String.raw`printf 'services:\n  {webKey}:\n    build: .\n    environment:\n      DB_NAME: scratch\n' > {folder}/compose.override.yml`,
    ],
    note: {
      en: '`compose.override.yml` is for development. `docker stack deploy` reads only the files that you name with `-c`.',
      ko: '`compose.override.yml`은 개발용 파일이에요. `docker stack deploy`는 `-c`로 지정한 파일만 읽어요.',
    },
  },
  {
    id: 'old-backup-log',
    commands: [
      String.raw`printf 'pg_dump: error: connection to server was lost\nretrying in 60 s\nbackup uploaded\n' > {folder}/backup.log`,
    ],
    note: {
      en: 'The error in `backup.log` is from a backup that succeeded on its second attempt.',
      ko: '`backup.log`의 오류는 두 번째 시도에서 성공한 백업이 남긴 거예요.',
    },
  },
  {
    id: 'unused-config',
    commands: ["echo 'We will be back soon.' | docker config create {stack}_outage_page -"],
    note: {
      en: 'No service uses the config `{stack}_outage_page`.',
      ko: '`{stack}_outage_page` 컨피그를 쓰는 서비스는 없어요.',
    },
  },
];
