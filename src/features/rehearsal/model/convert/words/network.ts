import { text } from '../../../../../i18n/text.ts';

export const networkWords = {
  'loopback-port': {
    what: text('{address}의 {port}번 포트는 공개하지 않았어요.', 'Port {port} of {address} is left unpublished.'),
    why: text(
      'Swarm은 주소를 무시하고 모든 노드에 포트를 열어요. 다른 서비스는 이름과 {target}번 포트로 접속할 수 있고, 호스트의 프록시가 쓰던 포트라면 프록시도 스택에 넣으세요.',
      'Swarm would ignore the address and open it on every node. Other services still reach port {target} by name. If a proxy on the host used it, move that proxy into the stack.',
    ),
    lesson: 'ingress#publish',
  },
  'bound-port': {
    what: text('{port}번 포트가 {address}에만 열려 있어요.', 'Port {port} is only open on {address}.'),
    why: text('Swarm은 특정 주소에만 포트를 공개할 수 없어요.', "Swarm can't publish a port on just one address."),
    lesson: 'ingress#firewall',
  },
  'published-port': {
    what: text('{port}번 포트가 모든 노드에서 열려요.', 'Port {port} opens on every node.'),
    why: text(
      '라우팅 메시가 요청을 전달하기 때문에, 앱에는 방문자의 IP 대신 내부 주소가 보여요.',
      "The routing mesh forwards its requests, so the app sees an internal address instead of the visitor's.",
    ),
    lesson: 'ingress#any-door',
  },
  'random-port': {
    what: text(
      '{port}번 포트가 모든 노드에서 30000번 이상의 포트로 공개돼요.',
      'Port {port} is published on every node, as a port from 30000 up.',
    ),
    why: text('공개할 번호를 정하지 않으면 Swarm이 골라요.', 'The file names no published port, so Swarm picks one.'),
    lesson: 'ingress#publish',
  },
  'host-port': {
    what: text(
      '{port}번 포트는 태스크가 있는 노드에서만 열려요.',
      'Port {port} only opens on the node that runs the task.',
    ),
    why: text('호스트 모드는 라우팅 메시를 거치지 않아요.', 'Host mode bypasses the routing mesh.'),
    lesson: 'ingress#host-mode',
  },
  overlay: {
    what: text('오버레이 네트워크가 됐어요: {names}', 'These became overlay networks: {names}.'),
    why: text('브리지 네트워크는 서버 한 대 안에서만 통해요.', 'A bridge network only works within one server.'),
    lesson: 'overlay-networks#create',
  },
  'external-network': {
    what: text('외부 네트워크 {name|은/는} 오버레이여야 해요.', 'The external network {name} has to be an overlay.'),
    why: text(
      '서비스는 브리지 네트워크를 쓸 수 없어요. 만드는 명령은 DEPLOY.md에 있어요.',
      "Services can't join a bridge network. DEPLOY.md creates it.",
    ),
    lesson: 'overlay-networks#attachable',
  },
  'host-network': {
    what: text(
      'host 네트워크를 쓰고, 지금 서버에 고정돼요.',
      'Joins the host network, and is pinned to the current server.',
    ),
    why: text(
      '스택은 network_mode를 무시해요. 다른 노드로 옮겨 가면 주소도 바뀌고요.',
      'A stack ignores network_mode, and on another node the service would have another address.',
    ),
    lesson: 'ingress#host-mode',
  },
  'default-bridge': {
    what: text(
      '기본 브리지 대신 별도의 오버레이 네트워크를 써요.',
      'Joins a separate overlay network instead of the default bridge.',
    ),
    why: text(
      '스택은 network_mode를 무시해요. 기본 브리지에 있던 서비스끼리는 계속 통신할 수 있어요.',
      'A stack ignores network_mode. Services that were on the default bridge still reach each other.',
    ),
    lesson: 'overlay-networks#attach',
  },
  'host-gateway': {
    what: text(
      'host-gateway를 쓰기 때문에 지금 서버에 고정돼요.',
      'Pinned to the current server, because it uses host-gateway.',
    ),
    why: text(
      '다른 노드에서는 그 이름이 다른 서버를 가리켜요.',
      'On another node, that name would lead to another machine.',
    ),
    lesson: 'placement#label',
  },
  aliases: {
    what: text('네트워크 별칭을 추가했어요: {names}', 'Gets the network aliases {names}.'),
    why: text(
      'Swarm에서는 container_name, hostname, links의 이름이 조회되지 않거든요.',
      "On a swarm, the names from container_name, hostname and links wouldn't resolve.",
    ),
    lesson: 'service-discovery#by-name',
  },
  'container-names': {
    what: text(
      '{name} 같은 컨테이너 이름은 더 이상 조회되지 않아요.',
      'Container names such as {name} no longer resolve.',
    ),
    why: text(
      '태스크의 이름은 Swarm이 정해요. 프로젝트의 설정에서는 쓰이지 않고, 서비스 이름은 그대로 조회돼요.',
      "Swarm names its own tasks. The project's settings don't mention them, and service names still resolve.",
    ),
    lesson: 'service-discovery#by-name',
  },
  'traefik-labels': {
    what: text('Traefik 라벨을 deploy.labels로 옮겼어요.', "Traefik's labels moved to deploy.labels."),
    why: text(
      '스웜에서 Traefik은 컨테이너가 아니라 서비스의 라벨을 읽어요.',
      'On a swarm, Traefik reads the labels of services, not of containers.',
    ),
    lesson: 'front-door#route',
  },
  'traefik-vip': {
    what: text(
      'Traefik이 요청을 서비스의 VIP로 보내요(lbswarm).',
      "Traefik sends requests to the service's VIP (lbswarm).",
    ),
    why: text(
      'Traefik의 태스크 목록은 15초마다 갱신돼서, 그대로 두면 릴리스 중에 이미 내려간 태스크로 요청이 가요.',
      'Its own list of tasks can be 15 seconds old, so in a release it would send requests to tasks that are gone.',
    ),
    lesson: 'front-door#release',
  },
  'traefik-provider': {
    what: text(
      'Traefik이 스웜의 서비스를 찾도록 프로바이더를 바꿨어요.',
      "Traefik's provider now watches the swarm's services.",
    ),
    why: text(
      'Docker 프로바이더는 자기 노드의 컨테이너만 봐요.',
      'The Docker provider only sees the containers on its own node.',
    ),
    lesson: 'front-door#proxy',
  },
  'traefik-elsewhere': {
    what: text(
      'Traefik의 프로바이더 설정이 Compose 파일 밖에 있어요.',
      "Traefik's provider is set outside the Compose files.",
    ),
    why: text('라벨을 어디에 둘지는 그 설정에 달려 있어요.', 'Where the labels belong depends on that setting.'),
    lesson: 'front-door#proxy',
  },
  'traefik-port': {
    what: text(
      'Traefik에 이 서비스의 포트를 알려 주는 라벨이 필요해요.',
      "Traefik needs a label with this service's port.",
    ),
    why: text(
      '스웜에서는 이미지에서 포트를 알아내지 못해요. 목록에 없는 포트는 Compose 파일의 expose에 적으세요.',
      "On a swarm, it can't detect the port from the image. For a port that isn't offered, add it to expose in the Compose file.",
    ),
    lesson: 'front-door#port-missing',
  },
};
