import { text } from '../../../../../i18n/text.ts';

export const lifecycleWords = {
  'health-check': {
    what: text('이제 Swarm이 헬스 체크 결과에 따라 동작해요.', 'Swarm now acts on its health check.'),
    why: text(
      '통과하기 전에는 이름이 조회되지 않고, 계속 실패하면 태스크가 교체돼요. 시작이 느려도 괜찮도록 start_period를 5분 이상으로 잡았어요. 통과하면 바로 요청을 받아요.',
      "Its name doesn't resolve until the check passes, and a task that keeps failing it is replaced. So its start_period is at least five minutes, which ends as soon as the check passes.",
    ),
    lesson: 'health-checks#falls-ill',
  },
  'image-health-check': {
    what: text(
      '이미지에 헬스 체크가 들어 있을 경우에 대비했어요: {names}',
      'Allows for a health check in the image of {names}.',
    ),
    why: text(
      'Compose와 달리 Swarm은 헬스 체크에 실패한 컨테이너를 종료시켜요. 그래서 서버에는 시작할 시간을 5분 주고, 잡에서는 헬스 체크를 껐어요.',
      'Unlike Compose, Swarm kills a container that fails one. So a server gets five minutes to start, and a job has it turned off.',
    ),
    lesson: 'health-checks#falls-ill',
  },
  'depends-on': {
    what: text('더는 기다리지 않고 바로 시작해요: {names}', 'No longer waits for {names}.'),
    why: text(
      'Swarm은 모든 서비스를 동시에 띄워요. 너무 일찍 시작해서 실패하면 다시 띄워 줘요.',
      "Swarm starts all services at once. If this one fails because it's too early, it's started again.",
    ),
    lesson: 'self-healing#crash-loop',
  },
  job: {
    what: text('배포할 때마다 한 번 실행되는 잡이 됐어요.', 'Became a job, which runs once with each deployment.'),
    why: text(
      '일반 서비스라면 끝날 때마다 다시 시작돼요. 다른 서비스는 잡을 기다리지 않으니, 직접 빌드하는 마이그레이션은 DEPLOY.md의 릴리스 명령이 먼저 실행해요.',
      "An ordinary service would start again whenever it finishes. Other services don't wait for a job, so a release in DEPLOY.md first runs any migration that you build.",
    ),
    lesson: 'jobs#once',
  },
  restart: {
    what: text(
      '종료되면 항상 다시 시작해요(deploy.restart_policy).',
      'Restarts whenever it exits (deploy.restart_policy).',
    ),
    why: text(
      '스택은 restart를 무시해요. 서버는 노드 장애나 재부팅 뒤에도 다시 떠야 하고요.',
      'A stack ignores restart, and a server has to come back after its node fails or reboots.',
    ),
    lesson: 'self-healing#kill-one',
  },
  'restart-on-failure': {
    what: text(
      '실패했을 때만 다시 시작해요(deploy.restart_policy).',
      'Restarts only if it fails (deploy.restart_policy).',
    ),
    why: text(
      '한 번만 실행할 작업이 반복되지 않게 하려는 거예요. 늘 떠 있어야 한다면 condition을 any로 바꾸세요.',
      'That keeps a one-off from running twice. If it should always run, change the condition to any.',
    ),
    lesson: 'self-healing#exits-zero',
  },
  'stop-first': {
    what: text(
      '업데이트할 때 기존 태스크를 먼저 멈춰서, 잠깐 중단돼요.',
      "An update stops the old task first, so there's a short gap.",
    ),
    why: text(
      '두 태스크가 같은 데이터에 쓰면 데이터가 깨질 수 있어요. start-first로 바꾸는 건 업로드처럼 파일을 추가하기만 하는 서비스에서만 하세요. 바뀐 것이 없는 서비스는 배포해도 재시작되지 않아요.',
      "Two tasks that write to the same data could corrupt it. Only switch to start-first if they do nothing but add files, as with uploads. A deployment that doesn't change this service leaves it running.",
    ),
    lesson: 'rolling-updates#no-gap',
  },
  'start-first': {
    what: text(
      '업데이트할 때 새 태스크를 먼저 띄우고, 실패하면 롤백해요.',
      'An update starts the new task first, and rolls back if it fails.',
    ),
    why: text(
      '새 태스크가 헬스 체크를 통과할 때까지 기존 태스크가 요청을 받아요.',
      'The old task answers requests until the new one passes its health check.',
    ),
    lesson: 'rolling-updates#no-gap',
  },
  'needs-health-check': {
    what: text(
      '업데이트할 때 새 태스크를 먼저 띄워요. 요청을 잃지 않으려면 앱에 실제로 요청을 보내는 헬스 체크가 필요해요.',
      'An update starts the new task first. To lose no requests, it also needs a health check that sends the app a request.',
    ),
    why: text(
      '이미지에 HEALTHCHECK가 없다면 stack.yml에 healthcheck를 추가하세요. 없으면 준비되기 전의 태스크로 요청이 가요.',
      "Unless the image has a HEALTHCHECK, add a healthcheck to stack.yml, or requests reach the new task before it's ready.",
    ),
    lesson: 'health-checks#safe-release',
  },
};
