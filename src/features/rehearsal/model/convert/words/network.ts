import { text } from '../../../../../i18n/text.ts';

export const networkWords = {
  'bound-port': {
    what: text(
      'Compose에서는 {port}번 포트가 {address}에만 열려 있어요.',
      'Under Compose, port {port} is only open on {address}.',
    ),
    why: text(
      'Swarm은 특정 주소에만 포트를 공개할 수 없어요. 서버의 프록시나 SSH 터널이 이 포트를 쓴다면 열어 둬야 하는데, Docker가 연 포트는 ufw로 막히지 않아요.',
      "Swarm can't publish a port on just one address. If a proxy on the server or an SSH tunnel uses it, it has to stay open, and ufw doesn't block Docker's ports.",
    ),
    lesson: 'ingress#firewall',
  },
  'published-port': {
    what: text('{port}번 포트를 공개해요.', 'Publishes port {port}.'),
    why: text(
      '라우팅 메시를 거치면 앱에는 방문자의 IP 대신 내부 주소가 보여요. IP로 접근을 제한하거나 기록한다면 호스트 모드를 고르세요.',
      "Through the routing mesh, the app sees an internal address instead of the visitor's. If it allows, limits or logs visitors by address, choose host mode.",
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
      '{port}번 포트는 지금 서버에서만 열려서, 그 노드에 고정돼요.',
      'Port {port} only opens on the current server, to which the service is pinned.',
    ),
    why: text(
      '호스트 모드는 라우팅 메시를 거치지 않아서, 앱에 방문자의 IP가 그대로 보여요. 대신 두 태스크가 동시에 뜰 수 없어서 업데이트할 때 잠깐 중단돼요.',
      "Host mode bypasses the routing mesh, so the app still sees each visitor's address. But two tasks can't share the port, so every update has a gap.",
    ),
    lesson: 'ingress#host-mode',
  },
  overlay: {
    what: text('오버레이 네트워크가 됐어요: {names}', 'These became overlay networks: {names}.'),
    why: text('브리지 네트워크는 서버 한 대 안에서만 통해요.', 'A bridge network only works within one server.'),
    lesson: 'overlay-networks#create',
  },
  'own-subnet': {
    what: text(
      '네트워크의 서브넷 때문에 지금 서버에 고정했어요: {names}',
      "Pinned because of a network's subnet: {names}.",
    ),
    why: text(
      '다른 노드에서는 Docker의 브리지가 그 대역을 이미 쓰고 있을 수 있어요. 앱이 그 주소에 의존하지 않는다면 subnet을 지우고 다시 변환하세요.',
      "On another node, Docker's own bridges may already use that range. If the app doesn't rely on it, remove the subnet and convert again.",
    ),
    lesson: 'overlay-networks#create',
  },
  'external-network': {
    what: text('네트워크 {name|을/를} 다른 앱과 함께 써요.', 'The network {name} is shared with other apps.'),
    why: text(
      '서비스는 브리지 네트워크를 쓸 수 없어서, 그 앱들도 새 네트워크로 옮겨야 계속 통신할 수 있어요.',
      "Services can't join a bridge network, so those apps have to move to a new one too.",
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
      'Swarm에서는 컨테이너 이름과 hostname, links의 이름이 조회되지 않거든요.',
      "On a swarm, its container's name and those from hostname and links wouldn't resolve.",
    ),
    lesson: 'service-discovery#by-name',
  },
  'own-name': {
    what: text(
      '컨테이너 안에서는 이 이름이 자기 자신을 가리켜요: {names}',
      'Inside its container, {names} leads to that container.',
    ),
    why: text(
      '헬스 체크나 설정이 그 이름을 써요. 스웜에서는 헬스 체크를 통과한 뒤에야 조회되고, 그때도 VIP를 가리켜요.',
      'Its health check or its settings use that name. On a swarm, it would only resolve once the check has passed, and then to a virtual IP.',
    ),
    lesson: 'health-checks#falls-ill',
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
      'Traefik의 라우트가 이 프로젝트의 Compose 파일 밖의 설정에도 달려 있어요.',
      "Traefik's routes also depend on something outside these Compose files.",
    ),
    why: text(
      '설정 파일이나 변수, 같은 네트워크를 쓰는 다른 앱이 Docker 프로바이더에 기대고 있을 수 있어요.',
      'A settings file, a variable, or another app on a network that it shares may rely on its Docker provider.',
    ),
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
