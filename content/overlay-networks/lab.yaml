# yaml-language-server: $schema=../../public/schemas/lesson.json
number: 14
minutes: 20
highlights: [network create -d overlay]

setup:
  - docker service create -d --name hostname -p 80:80 --replicas 4 alicek106/book:hostname
  - until: { service: hostname, running: 4 }

revisions:
  - [list, cards, create, attach, two-networks, attachable, on-your-own]

removed:
  on-your-own:
    title: { en: Connect an app to its database yourself, ko: 앱과 DB 직접 연결하기 }
    checks:
      - { network: backend, driver: overlay }
      - { service: app, network: backend }
      - { service: store, network: backend }
    replacedBy: cut-off

steps:
  list:
    diagram: networks
    focus: [ingress, docker_gwbridge]
    diagnosis: true
    checks:
      - question: spanning
      - question: gateway
      - { id: listed, printed: docker_gwbridge, by: [docker network ls, docker network inspect] }
    outputs:
      networks:
        run: docker network ls
        mark: docker_gwbridge|ingress

  cards:
    diagram: networks
    focus: [docker_gwbridge, ingress]
    diagnosis: true
    checks:
      - question: card
      - question: twice
      - { id: listed, printed: 10.0.0., by: [ifconfig, ip, hostname, route, netstat] }
    outputs:
      cards:
        run: docker exec $(docker ps -q -f name=hostname | tail -1) ifconfig
        keep: ^eth|inet addr:1(0|72)\.
        mark: inet

  create:
    diagram: networks
    focus: [myoverlay, ingress]
    setup:
      - docker service ls -q | xargs -r docker service rm; sleep 3
    checks:
      - { network: myoverlay, driver: overlay, subnet: 10.0.9.0/24 }
    solution:
      - docker network create --subnet 10.0.9.0/24 -d overlay myoverlay
      - docker network ls --filter driver=overlay

  attach:
    diagram: networks
    focus: myoverlay
    checks:
      - { service: api, network: myoverlay, running: 2 }
      - { service: api, repository: demo/web, quiet: true, since: 2 }
    conditions:
      spread: { service: api, network: myoverlay, running: 2 }
    solution:
      - docker service create --name api --network myoverlay --replicas 2 demo/web:1.0
    outputs:
      inside:
        host: '@api'
        run: docker network inspect myoverlay
        # Leave out the address of the network's load balancer, which is a higher one.
        keep: '"Subnet|"api\.|"10\.0\.9\.[34]/'
        mark: IPv4Address

  two-networks:
    diagram: networks
    focus: [myoverlay, other]
    setup:
      - docker network create -d overlay other
      - docker service create -d --name client --network other --constraint node.role==manager --init alpine sleep 10000
      - until: { service: client, running: 1 }
    checks:
      - { requests: api, from: client, answered-by: 1 }
    conditions:
      on-both:
        - { service: client, network: myoverlay, running: 1 }
        - { service: client, network: other }
    solution:
      - docker service update --network-add myoverlay client
      - docker exec $(docker ps -q -f name=client) wget -qO- http://api
    outputs:
      answer:
        run: docker exec $(docker ps -q -f name=client) wget -qO- http://api
        mark: web

  attachable:
    diagram: networks
    focus: [lab, myoverlay]
    checks:
      - { container: probe, on-overlay: true }
      - { container: probe, on-overlay: true, for: 2s, quiet: true, since: 2 }
    conditions:
      joined: { container: probe, on-overlay: true }
    solution:
      - docker network create -d overlay --attachable lab
      - docker run -d --name probe --network lab alpine sleep 10000

  cut-off:
    diagram: networks
    focus: [front, back]
    own: true
    diagnosis: true
    setup:
      - docker ps -aq -f name=probe | xargs -r docker rm -f
      - docker service ls -q | xargs -r docker service rm; sleep 3
      - docker network create -d overlay front
      - docker network create -d overlay back
      - docker service create --name web --network front demo/web:1.0
    checks:
      - { id: works, run: 'curl -fs -m 4 192.168.99.101:8080' }
      - { id: private, service: web, isolated-from: db }
      - { service: db, publish: none, quiet: true }
      - { service: api, shares-network-with: web, quiet: true }
      - { service: api, shares-network-with: db, running: all, quiet: true }
    faults:
      api-outside:
        setup:
          - docker service create --name db --network back redis
          - docker service create --name api --network front -p 8080:80 demo/api:1
        solution:
          - docker service update --network-add back api
      db-published:
        setup:
          - docker service create --name db -p 6379:6379 redis
          - docker service create --name api --network front --network back -p 8080:80 demo/api:1
        solution:
          - docker service update --network-add back --publish-rm 6379 db
