import type { Oddity } from './oddity.ts';

export const oddities: readonly Oddity[] = [
  {
    id: 'retired-service',
    commands: ['docker service create -d --name {stack}-legacy --replicas 0 nginx:1.25'],
    note: {
      en: '`{stack}-legacy` shows 0/0 because it was scaled to zero on purpose.',
      ko: '`{stack}-legacy` 서비스는 일부러 0개로 줄여 둔 것이라 0/0으로 보여요.',
    },
  },
  {
    id: 'finished-job',
    commands: ['docker service create -d --name nightly-report --mode replicated-job alpine echo report sent'],
    note: {
      en: '`nightly-report` has no running task because it is a job that has completed.',
      ko: '`nightly-report`는 이미 완료된 잡이라 실행 중인 태스크가 없어요.',
    },
  },
  {
    id: 'failed-experiment',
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
];
