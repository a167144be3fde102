import type { SomeEventWords } from './event-words.ts';

export const networkWords = {
  'dns.unknown': {
    rank: 'reason',
    topic: 'dns',
    en: '**DNS** knows nothing named {name} on the networks of {client}.',
    ko: '{client}의 네트워크에는 {name|이라는/라는} 이름이 없어서 **DNS** 조회가 실패했어요.',
  },
  'dns.outside': {
    rank: 'reason',
    topic: 'dns',
    en: "Service names such as {name} only resolve inside containers on the service's overlay networks, not on a host or in a browser.",
    ko: '{name} 같은 서비스 이름은 같은 오버레이 네트워크의 컨테이너 안에서만 조회되고, 호스트나 브라우저에서는 조회되지 않아요.',
  },
  'dns.other-network': {
    rank: 'reason',
    topic: 'dns',
    en: "**DNS** didn't resolve {name}, because {client} shares no overlay network with {service}.",
    ko: '{client|과/와} {service|이/가} 함께 쓰는 오버레이 네트워크가 없어서 **DNS**가 {name|을/를} 찾지 못했어요.',
    detail: {
      en: "The ingress network doesn't count: it doesn't resolve service names.",
      ko: '인그레스 네트워크에서는 이름을 조회할 수 없어요.',
    },
  },
  'dns.pinned': {
    rank: 'reason',
    topic: 'dns',
    en: "`/etc/hosts` in {client} points {name} at {address}, so DNS wasn't asked.",
    ko: '{client}의 `/etc/hosts`에 {name|이/가} {address|으로/로} 적혀 있어서 DNS를 거치지 않았어요.',
  },
  'dns.ambiguous': {
    rank: 'reason',
    topic: 'dns',
    en: 'On the network {network}, the name {name} resolves to both {services}.',
    ko: '{network} 네트워크에서 {name|이라는/라는} 이름이 두 서비스({services})로 조회돼요.',
  },
  'balancer.picked': {
    rank: 'reason',
    topic: 'mesh',
    en: 'The **load balancer** on {host} picked {task}, at {address}.',
    ko: '{host}의 **로드 밸런서**가 {task}({address}) 쪽으로 연결을 넘겼어요.',
    detail: {
      en: "It takes the service's running tasks in turn, one for each connection, whichever node they're on.",
      ko: '실행 중인 태스크가 어느 노드에 있든, 연결마다 하나씩 돌아가며 골라요.',
    },
  },
  'balancer.masked': {
    topic: 'mesh',
    en: "The **routing mesh** replaced the client's address, so {task} saw {seen} instead of {client}.",
    ko: '**라우팅 메시**가 출발지 주소를 바꿔서, {task}에는 {client} 대신 {seen|이/가} 보였어요.',
    detail: {
      en: "A task only sees the client's own address on a port that's published with `mode=host`.",
      ko: '클라이언트의 원래 주소는 `mode=host`로 공개한 포트에서만 보여요.',
    },
  },
  'balancer.no-tasks': {
    rank: 'reason',
    topic: 'tasks',
    en: '{service} had no running task to send the request to.',
    ko: '{service}에 요청을 받을 실행 중인 태스크가 없었어요.',
    detail: {
      en: 'Without one, a service has no DNS record, and its published ports are closed. Swarm ignores `depends_on`, so clients have to retry.',
      ko: '이때는 서비스의 DNS 레코드가 없고, 공개한 포트도 닫혀요. 스웜은 `depends_on`을 무시하므로 클라이언트가 재시도해야 해요.',
    },
  },
  'balancer.lag': {
    rank: 'decision',
    topic: 'tasks',
    en: "{task} had only just started, and {host} hadn't heard of it yet, so it knew no task to send the request to.",
    ko: '{task|이/가} 막 시작된 참이라 {host}에는 아직 알려지지 않았고, 요청을 넘길 다른 태스크도 없었어요.',
  },
  'balancer.left-out': {
    rank: 'reason',
    topic: 'ports',
    en: "{service} had running tasks, but a bug of Engine 28 closed port {port} on {host} when the service's ports changed.",
    ko: '{service}의 태스크는 실행 중이었지만, 공개한 포트가 바뀌면서 Engine 28의 버그로 {host}의 {port}번 포트가 닫혔어요.',
    detail: {
      en: 'Before 29.7, the routing mesh leaves out a task that starts while another still has the old ports. Once the update has ended, `docker service update --force` brings the ports back.',
      ko: '29.7 이전의 라우팅 메시는 예전 포트를 쓰는 태스크가 남아 있을 때 시작한 태스크를 빠뜨려요. 업데이트가 끝난 뒤 `docker service update --force` 명령을 실행하면 포트가 다시 열려요.',
    },
  },
  'balancer.no-gossip': {
    rank: 'reason',
    topic: 'gossip',
    en: "{host} didn't know about the tasks of {service} on {others}, because nodes learn those from each other over port 7946.",
    ko: '노드끼리 7946번 포트로 주고받는 정보가 끊겨서, {host|은/는} {others}에 있는 {service} 태스크를 알지 못했어요.',
  },
  'balancer.expired': {
    rank: 'reason',
    topic: 'idle',
    en: 'The **load balancer** reset a connection of {client} that had been idle for {idle} {idle|minute|minutes}, because it forgets them after {limit}.',
    ko: '**로드 밸런서**는 유휴 연결을 {limit}분 뒤에 잊기 때문에, {idle}분 동안 쉬던 {client}의 연결을 끊었어요.',
  },
  'firewall.rule': {
    rank: 'reason',
    topic: 'firewall',
    en: 'A **firewall** rule on {host} began to block {port}.',
    ko: '{host}의 **방화벽** 규칙이 {port} 트래픽을 막기 시작했어요.',
  },
  'firewall.policy': {
    rank: 'reason',
    topic: 'firewall',
    en: 'The **firewall** on {host} began to block {port} from {source}, because no rule lets it in.',
    ko: '{host}의 **방화벽**이 {source}에서 오는 {port} 트래픽을 허용 규칙이 없어서 막기 시작했어요.',
    detail: {
      en: 'Nodes need 2377/tcp, 7946/tcp, 7946/udp and 4789/udp from each other, and ESP for encrypted networks.',
      ko: '노드 사이에는 2377/tcp, 7946/tcp, 7946/udp, 4789/udp가 열려 있어야 하고, 암호화한 네트워크에는 ESP도 필요해요.',
    },
  },
  'firewall.forwarding': {
    rank: 'reason',
    topic: 'forwarding',
    en: 'IP forwarding was turned off on {host}.',
    ko: '{host}의 IP 포워딩이 꺼졌어요.',
  },
  'net.sent': {
    en: '{client} sent a request to {target}.',
    ko: '{client|이/가} {target|으로/로} 요청을 보냈어요.',
  },
  'net.visited': {
    en: 'A browser sent a request to {target}.',
    ko: '브라우저가 {target|으로/로} 요청을 보냈어요.',
  },
  'net.own-machine': {
    rank: 'reason',
    topic: 'ports',
    en: "{name} is the browser's own machine, which is outside the cluster, so use a node's address, such as {address}.",
    ko: '{name|은/는} 클러스터 밖에 있는 브라우저 자신의 컴퓨터라서, {address} 같은 노드의 주소를 써야 해요.',
  },
  'net.bad-address': {
    rank: 'reason',
    en: "The lab's browser only opens addresses of the form `http://HOST:PORT/PATH`. For HTTPS, use `curl` in a terminal.",
    ko: '실습의 브라우저는 `http://호스트:포트/경로` 형식의 주소만 열어요. HTTPS는 터미널에서 `curl`로 접속하세요.',
  },
  'net.tunnel': {
    topic: 'tunnel',
    en: 'The **overlay network** tunneled the packets from {host} to {other}.',
    ko: '**오버레이 네트워크**가 패킷을 감싸서 {host}에서 {other|으로/로} 보냈어요.',
    detail: {
      en: 'It uses VXLAN on 4789/udp, inside ESP if the network is encrypted.',
      ko: '4789/udp의 VXLAN을 쓰고, 암호화한 네트워크라면 이를 다시 ESP로 감싸요.',
    },
  },
  'net.lost': {
    rank: 'reason',
    en: 'The packets were dropped on {host}.',
    ko: '패킷이 {host}에서 버려졌어요.',
  },
  'net.unreached': {
    rank: 'reason',
    en: 'The packets never reached {host}.',
    ko: '패킷이 {host}에 도착하지 못했어요.',
  },
  'net.partitioned': {
    rank: 'decision',
    topic: 'gossip',
    en: "{host} and {other} can't exchange overlay traffic reliably, although both are Ready.",
    ko: '{host|과/와} {other|은/는} 둘 다 Ready지만 오버레이 트래픽을 제대로 주고받지 못해요.',
    detail: {
      en: "Ready only means that a node reaches a manager on 2377/tcp. Requests between nodes need 4789/udp, and finding each other's tasks needs 7946.",
      ko: 'Ready는 2377/tcp로 매니저와 연결돼 있다는 뜻일 뿐이에요. 노드 사이의 요청에는 4789/udp가, 서로의 태스크를 알아내는 데는 7946번 포트가 필요해요.',
    },
  },
  'net.too-large': {
    rank: 'reason',
    topic: 'mtu',
    en: "A large packet was lost between {host} and {other}, because the overlay network's MTU is too high for that link.",
    ko: '오버레이 네트워크의 MTU가 {host|과/와} {other} 사이의 링크보다 커서 큰 패킷이 유실됐어요.',
    detail: {
      en: 'VXLAN adds 50 bytes to each packet. Small ones still fit.',
      ko: 'VXLAN은 패킷마다 50바이트를 더해요. 작은 패킷은 그대로 통과해요.',
    },
  },
  'net.checksum': {
    rank: 'reason',
    topic: 'card',
    en: "The card's checksum offload on {host} corrupted the VXLAN packets, so the receiver dropped them.",
    ko: '{host}의 체크섬 오프로드가 VXLAN 패킷을 손상시켜서 받는 쪽이 버렸어요.',
    detail: {
      en: '`ethtool -K eth0 tx-checksum-ip-generic off` turns the offload off until the next boot.',
      ko: '`ethtool -K eth0 tx-checksum-ip-generic off`로 다음 부팅 전까지 오프로드를 끌 수 있어요.',
    },
  },
  'net.no-route': {
    rank: 'reason',
    en: 'Nothing on the networks of {client} has the address {address}.',
    ko: '{client}의 네트워크에는 {address} 주소를 쓰는 곳이 없어요.',
  },
  'net.unattachable': {
    rank: 'reason',
    topic: 'attachable',
    en: 'The network {network} was created without `--attachable`, so only services can use it.',
    ko: '{network} 네트워크는 `--attachable` 없이 만들어져서 서비스만 쓸 수 있어요.',
    detail: {
      en: "A network can't be changed, so it has to be created again.",
      ko: '네트워크 설정은 바꿀 수 없어서 다시 만들어야 해요.',
    },
  },
  'net.stale': {
    rank: 'decision',
    topic: 'dns',
    en: '{client} still used the address {address}, which belonged to an earlier {name}.',
    ko: '{client|이/가} 지금은 없는 예전 {name}의 주소({address})를 계속 쓰고 있었어요.',
    detail: {
      en: 'Some programs only look a name up when they start. nginx asks again if it has `resolver 127.0.0.11` and a variable in `proxy_pass`.',
      ko: '시작할 때만 이름을 조회하는 프로그램이 있어요. nginx는 `resolver 127.0.0.11`을 넣고 `proxy_pass`에 변수를 쓰면 다시 조회해요.',
    },
  },
  'net.untrusted': {
    rank: 'reason',
    topic: 'tls',
    en: 'The browser rejected the certificate of {container}: {reason}.',
    ko: '브라우저가 {container}의 인증서를 거부했어요({reason}).',
  },
  'proxy.unrouted': {
    rank: 'reason',
    topic: 'routes',
    en: '**Traefik** in {container} answered with 404, because no router matches {url}.',
    ko: '{url}에 맞는 라우터가 없어서 {container}의 **Traefik**이 404로 응답했어요.',
    detail: {
      en: 'A router needs the Swarm provider on a manager, and a running service with a matching rule and a port label. By default, Traefik looks for changes every 15 seconds.',
      ko: '라우터가 생기려면 매니저에서 Swarm 프로바이더가 동작해야 하고, 실행 중인 서비스에 맞는 규칙과 포트 라벨이 있어야 해요. Traefik은 기본적으로 15초마다 변경을 확인해요.',
    },
  },
  'proxy.labels': {
    rank: 'reason',
    topic: 'routes',
    en: "The Traefik labels of {service} are on its containers, but in a swarm, Traefik reads the service's own, under `deploy.labels`.",
    ko: '{service}의 Traefik 라벨이 컨테이너에 붙어 있는데, 스웜에서 Traefik은 `deploy.labels`에 쓴 서비스 라벨을 읽어요.',
  },
  'port.wrong': {
    rank: 'reason',
    topic: 'listeners',
    en: '{container} refused a connection to port {port}, because its program listens on {listening}.',
    ko: '연결은 {container}의 {port}번 포트로 갔는데, 프로그램이 듣고 있는 포트는 {listening|이에요/예요}.',
  },
  'port.misdialed': {
    rank: 'reason',
    topic: 'peers',
    en: '{client} connected to port {port} of {container}, but that program listens on {listening}.',
    ko: '{client|이/가} {container}의 {port}번 포트로 접속했는데, 그 프로그램이 듣고 있는 포트는 {listening|이에요/예요}.',
    detail: {
      en: "The port comes from the settings of {client}. Between containers, it has to be the program's port, never a published one.",
      ko: '이 포트는 {client}의 설정에서 나와요. 컨테이너끼리는 공개 포트가 아니라 프로그램이 듣는 포트로 접속해야 해요.',
    },
  },
  'port.mistargeted': {
    rank: 'reason',
    topic: 'listeners',
    en: '{service} forwards port {published} to port {port} of its containers, but their program listens on {listening}.',
    ko: '{service|은/는} {published}번 포트를 컨테이너의 {port}번 포트로 넘기는데, 프로그램이 듣고 있는 포트는 {listening|이에요/예요}.',
  },
  'port.taken': {
    rank: 'reason',
    topic: 'containers',
    en: '{container} already uses port {port} on {host}.',
    ko: '{host}의 {port}번 포트는 {container|이/가} 이미 쓰고 있어요.',
  },
  'port.closed': {
    rank: 'reason',
    topic: 'health',
    en: "{container} refused a connection to port {port}, because {seconds} {seconds|second|seconds} after its start, it wasn't listening on any port.",
    ko: '{container|은/는} 시작하고 {seconds}초가 지난 시점에 열어 둔 포트가 없어서 {port}번 포트의 연결을 거부했어요.',
  },
  'port.loopback': {
    rank: 'reason',
    topic: 'dns',
    en: '{container} connected to itself, because `localhost` in a container is only that container, and nothing was listening on port {port} there.',
    ko: '컨테이너 안의 `localhost`는 그 컨테이너 자신이라서, {container|이/가} 자신의 {port}번 포트에 접속했지만 듣고 있는 프로그램이 없었어요.',
  },
  'port.unpublished': {
    rank: 'reason',
    topic: 'ports',
    en: 'Nothing listens on port {port} of {host}, and no service publishes it.',
    ko: '{host}의 {port}번 포트는 듣고 있는 프로그램도, 공개한 서비스도 없어요.',
  },
  'port.no-manager': {
    rank: 'reason',
    topic: 'ports',
    en: 'No **manager** listens on port {port} of {host}.',
    ko: '{host}의 {port}번 포트에서 듣고 있는 **매니저**가 없어요.',
    detail: {
      en: 'Only managers accept joins, on port 2377 unless `--listen-addr` names another. A port in `--advertise-addr` only changes the address that other nodes are told.',
      ko: '참가 요청은 매니저만 받고, `--listen-addr`로 바꾸지 않았다면 포트는 2377번이에요. `--advertise-addr`에 쓴 포트는 다른 노드에 알리는 주소만 바꿔요.',
    },
  },
  'port.host-mode': {
    rank: 'reason',
    topic: 'ports',
    en: '{service} publishes port {port} in host mode, which only opens it where a task runs, and {host} has none.',
    ko: '{service}의 {port}번 포트는 호스트 모드라서 태스크가 있는 노드에서만 열리는데, {host}에는 실행 중인 태스크가 없어요.',
  },
  'port.no-mesh': {
    rank: 'reason',
    topic: 'ports',
    en: 'Port {port} is closed on {host}, because only working nodes take part in the routing mesh.',
    ko: '라우팅 메시에는 정상인 노드만 참여하기 때문에 {host}의 {port}번 포트가 닫혀 있어요.',
  },
} satisfies SomeEventWords;
