# yaml-language-server: $schema=../../public/schemas/lesson.json
number: 15
minutes: 17
highlights: [nslookup tasks.api]

setup:
  - docker network create -d overlay app
  - docker service create --name client --network app alpine sleep 1d
  - docker service create --name api --network app --replicas 2 demo/web:1.0

revisions:
  - [by-name, grow-b, tasks-name, two-vips, dnsrr, on-your-own]

removed:
  on-your-own:
    title: { en: Add a backend on your own, ko: 새 서비스를 직접 연결하기 }
    checks:
      - { service: shop, running: 2 }
      - { requests: shop, from: client, answered-by: 2 }
    replacedBy: lost-database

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

  lost-database:
    diagram: networks
    focus: app
    own: true
    diagnosis: true
    setup:
      - docker service ls -q | xargs -r docker service rm; sleep 3
    checks:
      - { id: works, run: 'curl -fs -m 4 192.168.99.101:8080' }
      - id: by-name
        run: '! docker service inspect -f ''{{json .Spec.TaskTemplate.ContainerSpec.Env}}'' shop | grep -q ''"DB=[0-9]'''
        quiet: true
      - { service: db, publish: none, quiet: true }
      - { service: shop, repository: demo/api, quiet: true }
    faults:
      old-address:
        setup:
          - docker service create --name db --network app redis
          - docker service create --name shop --network app -e DB=10.0.1.77:6379 -p 8080:80 demo/api:1
        solution:
          - docker service update --env-add DB=db:6379 shop
      no-tasks:
        setup:
          - docker service create --name db --network app --replicas 0 redis
          - docker service create --name shop --network app -e DB=db:6379 -p 8080:80 demo/api:1
        solution:
          - docker service scale db=1
      no-network:
        setup:
          - docker service create --name db redis
          - docker service create --name shop --network app -e DB=db:6379 -p 8080:80 demo/api:1
        solution:
          - docker service update --network-add app db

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
