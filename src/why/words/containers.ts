import type { SomeEventWords } from './event-words.ts';

export const containerWords = {
  'agent.preparing': {
    topic: 'tasks',
    en: 'The **agent** on {host} is still getting the image and the container of {task} ready.',
    ko: '{host}의 **에이전트**가 {task}의 이미지와 컨테이너를 준비하고 있어요.',
  },
  'agent.delay': {
    topic: 'restarts',
    en: 'The new {task} is waiting out the restart delay of {seconds} {seconds|second|seconds}.',
    ko: '새 {task|이/가} 재시작 지연 시간 {seconds}초가 지나기를 기다리고 있어요.',
  },
  'agent.predecessor': {
    rank: 'reason',
    topic: 'updates',
    en: 'The new {task} is waiting for the old one to stop.',
    ko: '새 {task|이/가} 이전 태스크가 끝나기를 기다리고 있어요.',
  },
  'agent.started': {
    topic: 'tasks',
    en: 'The **agent** on {host} started the container.',
    ko: '{host}의 **에이전트**가 컨테이너를 띄웠어요.',
  },
  'agent.imported': {
    rank: 'decision',
    topic: 'tasks',
    en: "{task} was already on {host} when the swarm was imported, so Swarmbox doesn't know how it got there.",
    ko: '{task|은/는} 스웜을 가져올 때 이미 {host}에 있었기 때문에, 어떻게 배치됐는지는 알 수 없어요.',
  },
  'agent.no-image': {
    rank: 'reason',
    topic: 'images',
    en: "The **agent** on {host} rejected {task}, because the node doesn't have the image {image} and {pull}.",
    ko: '{host}에 {image} 이미지가 없고 {pull} **에이전트**가 {task|을/를} 거부했어요.',
    detail: {
      en: "Check the spelling first. If you built the image yourself, push it to a registry, because nodes don't share images.",
      ko: '먼저 철자를 확인하세요. 노드끼리는 이미지를 공유하지 않으므로, 직접 빌드했다면 레지스트리에 푸시해야 해요.',
    },
  },
  'agent.no-login': {
    rank: 'reason',
    topic: 'images',
    en: "{host} doesn't have the image {image}, and the registry denied an anonymous pull, so the **agent** rejected {task}.",
    ko: '{host}에 {image} 이미지가 없고 레지스트리가 익명 요청을 거절해서 **에이전트**가 {task|을/를} 거부했어요.',
    detail: {
      en: "Nodes don't share images, and only get your login with `--with-registry-auth`.",
      ko: '노드끼리는 이미지를 공유하지 않고, 로그인 정보도 `--with-registry-auth`를 붙여야 전달돼요.',
    },
  },
  'agent.no-path': {
    rank: 'reason',
    topic: 'volumes',
    en: "The bind mount's source {path} doesn't exist on {host}, so its **agent** rejected {task}.",
    ko: '바인드 마운트할 {path} 경로가 {host}에 없어서 **에이전트**가 {task|을/를} 거부했어요.',
    detail: {
      en: "Unlike `docker run -v`, Swarm doesn't create the path. It has to exist on every node that may get the task. For a single file, a config is easier.",
      ko: '`docker run -v`와 달리 스웜은 경로를 만들어 주지 않아요. 태스크가 갈 수 있는 모든 노드에 미리 있어야 해요. 파일 하나라면 컨피그가 더 편해요.',
    },
  },
  'agent.port-taken': {
    rank: 'reason',
    topic: 'ports',
    en: "{task} couldn't start on {host}, because {container} already uses port {port} there.",
    ko: '{host}의 {port}번 포트를 {container|이/가} 쓰고 있어서 {task|을/를} 띄우지 못했어요.',
  },
  'agent.rejected': {
    rank: 'reason',
    topic: 'tasks',
    en: "The **agent** on {host} couldn't start the container of {task}.",
    ko: '{host}의 **에이전트**가 {task}의 컨테이너를 띄우지 못했어요.',
  },
  'agent.refused': {
    rank: 'reason',
    topic: 'tasks',
    en: "The **agent** on {host} couldn't start the container of {task}: {error}.",
    ko: '{host}의 **에이전트**가 {task}의 컨테이너를 띄우지 못했어요({error}).',
  },
  'agent.lost': {
    rank: 'reason',
    topic: 'restarts',
    en: 'The container of {task} went down with Docker on {host}.',
    ko: '{host}의 Docker가 내려가면서 {task}의 컨테이너도 끝났어요.',
  },
  'health.waiting': {
    rank: 'decision',
    topic: 'health',
    en: '{task} stays Starting, and gets no traffic, until its **health check** passes for the first time.',
    ko: '{task|은/는} **헬스 체크**를 처음 통과할 때까지 Starting 상태로 남고 요청도 받지 않아요.',
  },
  'health.late': {
    rank: 'reason',
    topic: 'health',
    en: 'The **health check** of {task} first runs {seconds} {seconds|second|seconds} after its start, and the task gets no traffic before then.',
    ko: '{task}의 **헬스 체크**는 시작하고 {seconds}초 뒤에 처음 실행되고, 그 전에는 요청을 받지 않아요.',
    detail: {
      en: 'Docker waits one interval first. During a start period, it uses the shorter start interval instead.',
      ko: 'Docker는 검사 간격만큼 기다린 뒤에 첫 검사를 해요. start period 동안에는 더 짧은 start interval을 써요.',
    },
  },
  'health.failing': {
    rank: 'decision',
    topic: 'health',
    en: 'The **health check** of {task} is failing {result}.',
    ko: '{task}의 **헬스 체크**가 {result} 실패하고 있어요.',
    detail: {
      en: 'It runs inside the container, with only the programs of that image.',
      ko: '헬스 체크는 컨테이너 안에서 실행되므로 그 이미지에 든 프로그램만 쓸 수 있어요.',
    },
  },
  'health.unhealthy': {
    rank: 'decision',
    topic: 'health',
    en: 'The **health check** of {task} failed {failures} {failures|time|times} in a row {result}, so the agent stopped the container.',
    ko: '{task}의 **헬스 체크**가 {result} {failures}회 연속 실패해서 에이전트가 컨테이너를 내렸어요.',
    detail: {
      en: 'That was {seconds} {seconds|second|seconds} after its start. Swarm replaces an unhealthy container, whereas plain Docker only marks it.',
      ko: '시작하고 {seconds}초 뒤의 일이에요. 일반 Docker는 unhealthy라고 표시만 하지만, 스웜은 컨테이너를 교체해요.',
    },
  },
  'health.ignored': {
    rank: 'reason',
    topic: 'health',
    en: 'The **health check** of {service} never runs, because its list starts with {word} instead of `CMD` or `CMD-SHELL`.',
    ko: '{service}의 **헬스 체크**는 목록의 첫 항목이 `CMD`나 `CMD-SHELL`이 아니라 {word|이라서/라서} 실행되지 않아요.',
    detail: {
      en: 'Docker accepts such a list and ignores it, so {task} got traffic as soon as its container had started.',
      ko: 'Docker는 이런 목록을 오류 없이 받고 무시해요. 그래서 {task|은/는} 컨테이너가 뜨자마자 요청을 받았어요.',
    },
  },
  'health.none': {
    rank: 'reason',
    topic: 'health',
    en: '{service} has no **health check**, so {task} got traffic as soon as its container had started.',
    ko: '{service}에는 **헬스 체크**가 없어서 {task|은/는} 컨테이너가 뜨자마자 요청을 받았어요.',
    detail: {
      en: 'With one, a task gets no traffic until it has passed, and an update waits for that.',
      ko: '헬스 체크가 있으면 통과한 뒤에야 요청을 받고, 업데이트도 그때까지 기다려요.',
    },
  },
  'health.too-early': {
    rank: 'reason',
    topic: 'health',
    en: 'The health check last tried port {port} after {seconds} {seconds|second|seconds}, before the program was listening on any port.',
    ko: '헬스 체크가 시작 {seconds}초 뒤에 {port}번 포트로 접속했지만, 프로그램은 아직 어떤 포트도 열지 않았어요.',
    detail: {
      en: "A program that starts slowly needs a long enough start period, during which failures don't count.",
      ko: '시작이 느린 프로그램은 start period를 늘려야 해요. 그동안의 실패는 횟수에 들어가지 않아요.',
    },
  },
  'health.wrong-port': {
    rank: 'reason',
    topic: 'health',
    en: 'The health check tried port {port}, but the program listens on {listening}.',
    ko: '헬스 체크는 {port}번 포트로 접속했는데, 프로그램이 듣고 있는 포트는 {listening|이에요/예요}.',
  },
  'container.started': {
    en: 'The container {container} was started on {host}.',
    ko: '{host}에서 {container} 컨테이너가 시작됐어요.',
  },
  'container.exited': {
    rank: 'reason',
    topic: 'logs',
    en: 'The **program** in {task} exited with code {exit} after {seconds} {seconds|second|seconds}, without printing anything.',
    ko: '{task}의 **프로그램**이 {seconds}초 만에 아무 출력 없이 종료 코드 {exit|으로/로} 끝났어요.',
  },
  'container.crashed': {
    rank: 'reason',
    topic: 'logs',
    en: 'The **program** in {task} exited with code {exit} after printing {line}.',
    ko: '{task}의 **프로그램**이 {line} 메시지를 남기고 종료 코드 {exit|으로/로} 끝났어요.',
  },
  'container.finished': {
    rank: 'reason',
    topic: 'logs',
    en: 'The **program** in {task}, {command}, finished by itself after {seconds} {seconds|second|seconds}, with exit code 0.',
    ko: '{task}의 **프로그램**({command})이 {seconds}초 만에 스스로 정상 종료했어요.',
    detail: {
      en: 'A container only runs as long as its main process, so a service needs one that stays in the foreground. Work that should run once is a job.',
      ko: '컨테이너는 메인 프로세스가 살아 있는 동안만 실행되므로, 서비스에는 포그라운드에 남는 프로세스가 필요해요. 한 번만 할 일은 잡으로 실행해요.',
    },
  },
  'container.signaled': {
    rank: 'reason',
    topic: 'restarts',
    en: 'The container of {task} was sent {signal} from outside Swarm, and exited with code {exit}.',
    ko: '{task}의 컨테이너가 스웜 밖에서 보낸 {signal} 시그널을 받고 종료 코드 {exit|으로/로} 끝났어요.',
  },
  'container.oom': {
    rank: 'reason',
    topic: 'memory',
    en: 'The **kernel** killed {task}, because it needed more than its {limit} of memory.',
    ko: '{task|이/가} 메모리 한도({limit})를 넘어서 **커널**이 강제 종료했어요.',
  },
  'container.paused': {
    rank: 'reason',
    topic: 'containers',
    en: "The container of {container} was paused, which Swarm doesn't notice.",
    ko: '{container}의 컨테이너가 일시 정지됐는데, 스웜은 이를 알아채지 못해요.',
  },
  'container.changed': {
    rank: 'change',
    en: 'A command changed files or data inside {container}.',
    ko: '명령이 {container} 안의 파일이나 데이터를 바꿨어요.',
  },
  'container.not-restarted': {
    rank: 'change',
    topic: 'file',
    en: '{path} was changed on {host} after {container} had started, so the program only has the new version if it has read the file again.',
    ko: '{container|이/가} 시작된 뒤에 {host}의 {path} 파일이 바뀌어서, 프로그램이 다시 읽지 않았다면 아직 이전 내용으로 동작해요.',
    detail: {
      en: "Deploying again doesn't restart a task for a changed bind mount. `docker service update --force` does.",
      ko: '바인드 마운트한 파일만 바뀌면 다시 배포해도 태스크가 교체되지 않아요. `docker service update --force`로 교체할 수 있어요.',
    },
  },
  'container.other-volume': {
    rank: 'decision',
    topic: 'volumes',
    en: "{task} uses the volume {volume} on {host}, which doesn't have what the service stored on {other}.",
    ko: '{task|은/는} {host}의 {volume} 볼륨을 쓰는데, 여기에는 {other}에 저장한 데이터가 없어요.',
    detail: {
      en: 'A local volume belongs to one node. Another node creates an empty one of the same name.',
      ko: '로컬 볼륨은 노드마다 따로라서, 다른 노드에서는 같은 이름의 빈 볼륨이 새로 생겨요.',
    },
  },
  'program.answered': {
    rank: 'decision',
    en: '{container} answered with status {status}.',
    ko: '{container|이/가} 상태 코드 {status|으로/로} 응답했어요.',
  },
  'program.relayed': {
    rank: 'decision',
    en: '{container} passed the request on, and returned that answer.',
    ko: '{container|은/는} 요청을 넘기고 그 응답을 그대로 돌려줬어요.',
  },
  'program.unexpected': {
    topic: 'log',
    en: '{container} answered, but not with the expected page.',
    ko: '{container|이/가} 응답했지만 기대한 페이지가 아니었어요.',
  },
  'program.error': {
    topic: 'log',
    en: '{container} answered with status {status}.',
    ko: '{container|이/가} 상태 코드 {status|으로/로} 응답했어요.',
  },
  'program.logged': {
    rank: 'reason',
    topic: 'log',
    en: '{container} answered with status {status}, and logged {line}.',
    ko: '{container|이/가} 상태 코드 {status|으로/로} 응답하면서 {line} 로그를 남겼어요.',
  },
  'program.failing': {
    rank: 'reason',
    topic: 'log',
    en: 'The **program** in {container} keeps logging errors, most recently {line}.',
    ko: '{container}의 **프로그램**이 오류 로그를 계속 남기고 있고, 마지막은 {line} 메시지예요.',
    detail: {
      en: "Swarm doesn't read logs. A task counts as running until its program exits or its health check fails.",
      ko: '스웜은 로그를 읽지 않아요. 프로그램이 종료되거나 헬스 체크가 실패하기 전까지는 태스크가 실행 중이라고 봐요.',
    },
  },
  'program.silent': {
    rank: 'reason',
    topic: 'log',
    en: '{container} accepted the connection, but no answer came.',
    ko: '{container|이/가} 연결은 받았지만 응답이 오지 않았어요.',
  },
  'program.exited': {
    en: 'The command exited with code {exit}.',
    ko: '명령이 종료 코드 {exit|으로/로} 끝났어요.',
  },
  'program.complained': {
    en: 'The command exited with code {exit} after printing {line}.',
    ko: '명령이 {line} 메시지를 남기고 종료 코드 {exit|으로/로} 끝났어요.',
  },
  'program.succeeded': {
    en: "The command didn't fail: it exited with 0.",
    ko: '명령은 실패하지 않고 종료 코드 0으로 끝났어요.',
  },
  'program.running': {
    en: 'The command is still running.',
    ko: '명령이 아직 실행 중이에요.',
  },
  'program.interrupted': {
    en: '**You** stopped the command with Ctrl+C.',
    ko: 'Ctrl+C로 명령을 중단했어요.',
  },
  'program.waiting': {
    topic: 'tasks',
    en: 'The command waits until all tasks of {service} have been running for a few seconds.',
    ko: '이 명령은 {service}의 태스크가 모두 몇 초 동안 실행될 때까지 기다려요.',
    detail: {
      en: 'Ctrl+C only ends the waiting. The swarm carries on.',
      ko: 'Ctrl+C는 기다리기만 멈추고, 스웜은 하던 일을 계속해요.',
    },
  },
  'unknown.cause': {
    rank: 'reason',
    en: 'Swarmbox found nothing in the cluster that explains this.',
    ko: '클러스터에서는 원인을 찾지 못했어요.',
  },
  'unknown.local': {
    rank: 'reason',
    en: 'That comes from the command itself, not from a decision of the cluster.',
    ko: '클러스터의 결정이 아니라 명령 자체에서 난 오류예요.',
  },
  'unknown.subject': {
    rank: 'reason',
    en: 'Swarmbox has no record of this. It only remembers the latest requests.',
    ko: '이에 대한 기록이 없어요. 요청은 최근 것만 기억해요.',
  },
} satisfies SomeEventWords;
