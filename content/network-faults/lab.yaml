# yaml-language-server: $schema=../../public/schemas/lesson.json
number: 24
minutes: 25
highlights: [iptables, ping -M do]

setup:
  - docker network create -d overlay app
  - (echo catalogue; seq 2000) | docker config create catalogue -
  # By default nginx itself closes a connection after about a minute, long before the load balancer forgets it.
  - echo 'server { root /usr/share/nginx/html; keepalive_timeout 1d; keepalive_time 1d; }' | docker config create site -
  - docker service create -d --name api --network app --constraint node.hostname==swarm-worker2 --config source=catalogue,target=/usr/share/nginx/html/list.txt --config source=site,target=/etc/nginx/conf.d/default.conf nginx
  - docker service create -d --name client --network app --constraint node.hostname==swarm-worker1 alpine sleep 1d
  - until: { service: api, running: 1 }
  - until: { service: client, running: 1 }

steps:
  blocked:
    diagram: networks
    found: 'dpt:4789'
    diagnosis: true
    setup:
      - host: swarm-worker2
        run: iptables -A INPUT -p udp --dport 4789 -j DROP
    checks:
      - { requests: api, from: client, answered-by: 1 }
    solution:
      - host: '@client'
        run: docker exec $(docker ps -q -f name=client) wget -qO- -T 3 api
      - host: swarm-worker2
        run: iptables -L INPUT -n
      - host: swarm-worker2
        run: iptables -D INPUT -p udp --dport 4789 -j DROP
      - host: '@client'
        run: docker exec $(docker ps -q -f name=client) wget -qO- -T 3 api
    outputs:
      rules:
        at: start
        host: swarm-worker2
        run: iptables -L INPUT -n
        mark: '4789'

  large:
    diagram: networks
    focus: [api, client]
    diagnosis: true
    setup:
      - { degrade: [swarm-worker1, swarm-worker2], mtu: 1400 }
    checks:
      - { service: api, network: narrow }
      - { service: client, network: narrow }
      - { requests: api, from: client, response: catalogue, id: list-arrives }
    solution:
      - host: '@client'
        run: docker exec $(docker ps -q -f name=client) sh -c 'wget -qO- -T 3 api/list.txt | tail -1'
      - docker network create -d overlay -o com.docker.network.driver.mtu=1400 narrow
      - for s in api client; do docker service update -q --network-add narrow --network-rm app $s; done
      - host: '@client'
        run: docker exec $(docker ps -q -f name=client) sh -c 'wget -qO- -T 3 api/list.txt | tail -1'

  idle:
    diagram: networks
    focus: pool
    found: keepalive_timeout
    diagnosis: true
    setup:
      - docker service create -d --name pool --network narrow -e EVERY=1200 demo/pool:1
      - until: { service: pool, running: 1 }
      - sleep 1250
    checks:
      - { service: pool, connection-survives: 20m, id: second-call }
    solution:
      - docker service logs --raw pool
      - docker service update -d --sysctl-add net.ipv4.tcp_keepalive_time=600 pool
    outputs:
      log:
        at: start
        run: docker service logs --raw pool
        mark: error

  dns:
    diagram: networks
    found: Aliases
    diagnosis: true
    setup:
      - docker service create -d --name old --network name=narrow,alias=api demo/web:1.0
      - until: { service: old, running: 1 }
    checks:
      - { service: api, unique-name: true, id: only-api }
      - { requests: api, from: client, answered-by: 1 }
    solution:
      - host: '@client'
        run: docker exec $(docker ps -q -f name=client) nslookup api
      - docker service update --network-rm narrow --network-add narrow old
      - host: '@client'
        run: docker exec $(docker ps -q -f name=client) wget -qO- -T 3 api
    outputs:
      two:
        at: start
        host: '@client'
        run: docker exec $(docker ps -q -f name=client) nslookup api
        keep: '^Name|^Address: 10'
        mark: '^Address: 10'

  on-your-own:
    diagram: networks
    found: 'dpt:7946'
    diagnosis: true
    own: true
    variants:
      - { swarm-worker2: swarm-worker1 }
    setup:
      - host: swarm-worker2
        run: iptables -A INPUT -p udp --dport 7946 -j DROP; iptables -A INPUT -p tcp --dport 7946 -j DROP
      - sleep 10
    checks:
      - { requests: api, from: client, answered-by: 1 }
      - { id: both, run: 'for h in 102 103; do nc -z -w 2 192.168.99.$h 7946 || exit; done', quiet: true, since: 2 }
    solution:
      - host: swarm-worker2
        run: iptables -D INPUT -p udp --dport 7946 -j DROP; iptables -D INPUT -p tcp --dport 7946 -j DROP
      - sleep 15
      - host: '@client'
        run: docker exec $(docker ps -q -f name=client) wget -qO- -T 3 api
