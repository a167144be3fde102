import { text } from '../../../../../i18n/text.ts';

/** The choices of decisions, by their IDs. */
export const choiceWords = {
  outside: text(
    '지금 서버에서 Compose로 계속 실행하고, 스택의 네트워크에 연결해요.',
    "Keep running it with Compose on its server, attached to the stack's networks.",
  ),
  without: text('이 설정 없이 스웜에서 실행해요.', 'Run it on the swarm without that.'),
  omitted: text(
    '스택에서 빼요. 실행은 cron과 docker service create --mode replicated-job 등으로 직접 하세요.',
    'Leave them out. You run them yourself, for example with cron and docker service create --mode replicated-job.',
  ),
  image: text(
    '마운트를 빼고 이미지에 든 파일을 써요. Dockerfile이 같은 경로에 복사해야 해요.',
    "Remove the mount and use the image's files. The Dockerfile has to copy them to the same path.",
  ),
  node: text('마운트를 그대로 두고, 서비스를 그 노드에 고정해요.', 'Keep the mount, and pin the service to its node.'),
  copy: text(
    '읽기 전용 컨피그로 전달해서 어느 노드에서나 실행할 수 있게 해요.',
    'Deliver the files as read-only configs, which work on any node.',
  ),
  volume: text(
    '그 폴더에 볼륨을 붙이고, 지금 있는 파일은 DEPLOY.md의 명령으로 복사해요.',
    'Mount a volume at that folder. DEPLOY.md copies its files there.',
  ),
  disposable: text('새 태스크마다 그 파일 없이 시작해도 괜찮아요.', 'Let each new task start without that file.'),
  unmounted: text('마운트를 빼요.', 'Remove the mount.'),
  unpublished: text(
    '공개하지 않아요. 같은 네트워크의 서비스는 계속 접속할 수 있어요.',
    'Leave it unpublished. Services on the same network still reach it.',
  ),
  published: text(
    '모든 노드의 모든 주소에 공개해요. 접근 제한은 노드 앞단의 방화벽으로 하세요.',
    'Publish it on every address of every node, and restrict it with a firewall in front of them.',
  ),
  mesh: text('라우팅 메시로 모든 노드에서 열어요.', 'Open it on every node, through the routing mesh.'),
  host: text(
    '호스트 모드로 지금 서버의 모든 주소에서 열고, 서비스를 그 노드에 고정해요. 접근 제한은 서버 앞단의 방화벽으로 하세요.',
    'Open it in host mode, on every address of the current server, and pin the service there. To restrict it, use a firewall in front of the server.',
  ),
  overlay: text(
    '같은 이름의 오버레이 네트워크로 바꿔요. 다른 앱을 내렸다가 다시 띄우는 일은 직접 하세요.',
    'Replace it with an overlay network of the same name. You stop the other apps for that, and start them again.',
  ),
  together: text(
    '모든 서비스를 지금 서버에 고정해서 계속 보이게 해요.',
    'Pin all the services to the current server, so that it still sees them.',
  ),
  apart: text(
    '매니저에서 실행하고, 다른 서비스는 어느 노드에서나 실행되게 둬요.',
    'Run it on a manager, and let the other services run anywhere.',
  ),
  registry: text(
    '레지스트리에 푸시해요. 레지스트리를 지정하지 않았다면 variables.sh에 적으세요.',
    "Push them to a registry. If you haven't named one, set it in variables.sh.",
  ),
  ssh: text(
    '레지스트리 없이, 릴리스할 때마다 SSH로 각 노드에 복사해요.',
    'Use no registry, and copy them to each node over SSH with every release.',
  ),
  stay: text(
    '지금 서버를 스웜의 매니저로 삼고, 데이터는 그 자리에 둬요.',
    'The current server becomes a manager of the swarm, and the data stays where it is.',
  ),
  move: text(
    '앱을 멈춘 동안 데이터를 SSH로 새 서버에 복사해요.',
    'Copy the data to a new server over SSH while the app is stopped.',
  ),
  'swarm-provider': text(
    '라벨을 서비스로 옮겨요. Compose 파일 밖의 설정은 직접 providers.swarm과 @swarm으로 바꾸세요(v2는 swarmMode).',
    'Move the labels to the services. Outside the Compose files, you switch to providers.swarm and @swarm (swarmMode in version 2).',
  ),
  'docker-provider': text(
    'Traefik 설정과 라벨을 그대로 두고, 라우팅되는 서비스를 지금 서버에 고정해요.',
    "Leave Traefik's settings and the labels as they are, and pin the routed services to the current server.",
  ),
  port: text('{port}번 포트', 'Port {port}'),
};
