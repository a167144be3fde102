# yaml-language-server: $schema=../../public/schemas/lesson.json
number: 15
minutes: 14
highlights: [nslookup tasks.api]

setup:
  - docker network create -d overlay app
  - docker service create --name client --network app alpine sleep 1d
  - docker service create --name api --network app --replicas 2 demo/web:1.0

steps:
  by-name:
    diagram: networks
    checks:
      - { requests: api, from: client, answered-by: 2 }
    outputs:
      address:
        host: '@client'
        run: docker exec $(docker ps -q -f name=client) nslookup api
        keep: '^Name|^Address: 10'
        mark: '^Address: 10'

  grow-b:
    diagram: networks
    checks:
      - { service: api, running: 3 }
      - { requests: api, from: client, answered-by: 3 }
      - { tasks: client, kept: true }

  tasks-name:
    diagram: networks
    checks:
      - { id: looked-up, printed: tasks.api, by: [nslookup, dig, host, getent, ping] }

  two-vips:
    diagram: networks
    focus: [app, extra]
    checks:
      - { service: api, vip-on: extra }
      - { service: api, vip-on: app, running: 3 }
    conditions:
      on-both:
        - { service: api, vip-on: extra }
        - { service: api, vip-on: app, running: 3 }

  dnsrr:
    diagram: networks
    focus: [direct, app]
    checks:
      - { service: direct, endpoint-mode: dnsrr, network: app, running: 3 }
      - { service: direct, repository: demo/web, quiet: true, since: 2 }
      - id: only-tasks
        run: >-
          ssh $(docker service ps -f desired-state=running --format '{{.Node}}' client)
          'docker exec $(docker ps -q -f name=client) nslookup direct' | grep -c 'Address: 10' | grep -qx 3
        quiet: true
        since: 2
    conditions:
      no-vip: { service: direct, endpoint-mode: dnsrr, network: app, running: 3 }
    solution:
      - docker service create --name direct --network app --endpoint-mode dnsrr --replicas 3 demo/web:1.0
    outputs:
      all:
        host: '@client'
        run: docker exec $(docker ps -q -f name=client) nslookup direct
        keep: '^Name|^Address: 10'
        mark: '^Address: 10'

  on-your-own:
    diagram: networks
    focus: shop
    own: true
    variants:
      - { shop: cart }
      - { shop: search }
    checks:
      - { service: shop, running: 2 }
      - { requests: shop, from: client, answered-by: 2 }
      - { service: shop, spec-image: demo/web:1.1, quiet: true, since: 2 }
    solution:
      - docker service create --name shop --network app --replicas 2 demo/web:1.1
      - host: '@client'
        run: docker exec $(docker ps -q -f name=client) sh -c 'for i in 1 2 3 4; do wget -qO- http://shop; done'

experiments:
  cached-address:
    choices:
      mode: [vip, dnsrr]
      client: { fresh: api, cached: $(cat /tmp/address) }
    setup:
      - docker network create -d overlay app
      - docker service create --name client --network app --constraint node.role==manager alpine sleep 1d
      - docker service create --name api --network app --replicas 3 --endpoint-mode {mode} demo/web:1.0
      - >-
        docker exec $(docker ps -q -f name=client) sh -c
        "getent hosts api | head -1 | cut -d' ' -f1 > /tmp/address"
    events:
      - docker service update --image demo/web:1.1 api
      - docker exec $(docker ps -q -f name=client) sh -c 'timeout 5 wget -qO- {client}'
    length: 30s
    diagram: networks
    focus: app
    results:
      answered:
        holds:
          run: docker exec $(docker ps -q -f name=client) sh -c 'timeout 5 wget -qO- {client}'
          prints: web 1.1
      addresses:
        run: docker exec $(docker ps -q -f name=client) nslookup api | grep -c '^Name:'
    expects:
      - { when: { mode: vip }, answered: true, addresses: 1 }
      - { when: { mode: dnsrr, client: fresh }, answered: true, addresses: 3 }
      - { when: { mode: dnsrr, client: cached }, answered: false }
