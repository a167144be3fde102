import { text } from '../../../../../i18n/text.ts';

/** The choices of decisions, by their IDs. */
export const choiceWords = {
  outside: text(
    '{service|은/는} 지금 서버에서 Compose로 계속 실행하고, 스택의 네트워크에 연결해요.',
    "Keep running {service} with Compose on its server, attached to the stack's networks.",
  ),
  without: text('이 설정 없이 스웜에서 실행해요: {names}', 'Run it on the swarm without {names}.'),
  image: text(
    '마운트를 빼고 이미지에 든 코드를 써요. Dockerfile이 코드를 {target}에 복사해야 해요.',
    'Remove the mount and use the code in the image. The Dockerfile has to copy it to {target}.',
  ),
  node: text(
    '마운트를 그대로 두고, 서비스를 {source|이/가} 있는 노드에 고정해요.',
    'Keep the mount, and pin the service to the node that has {source}.',
  ),
  copy: text(
    '읽기 전용 컨피그나 시크릿으로 전달해서 어느 노드에서나 실행할 수 있게 해요.',
    'Deliver the files as read-only configs or secrets, which work on any node.',
  ),
  volume: text(
    '{target}에 볼륨을 붙이고, 폴더의 내용은 DEPLOY.md의 명령으로 복사해요.',
    "Mount a volume at {target}. DEPLOY.md copies the folder's files into it.",
  ),
  unmounted: text('마운트를 빼요.', 'Remove the mount.'),
  unpublished: text(
    '공개하지 않아요. 같은 네트워크의 서비스는 계속 접속할 수 있어요.',
    'Leave it unpublished. Services on the same network still reach it.',
  ),
  published: text(
    '모든 노드의 모든 주소에 공개해요. 접근 제한은 노드 앞단의 방화벽으로 하세요.',
    'Publish it on every address of every node, and restrict it with a firewall in front of them.',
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
    '라벨을 서비스로 옮겨요. Traefik 설정은 직접 providers.swarm으로 바꾸세요(v2는 swarmMode).',
    "Move the labels to the services. You switch Traefik's settings to providers.swarm (swarmMode in version 2).",
  ),
  'docker-provider': text(
    'Traefik 설정과 라벨을 그대로 두고, 라우팅되는 서비스를 지금 서버에 고정해요.',
    "Leave Traefik's settings and the labels as they are, and pin the routed services to the current server.",
  ),
  port: text('{port}번 포트', 'Port {port}'),
};
