# yaml-language-server: $schema=../../public/schemas/lesson.json
number: 1
minutes: 13
highlights: [swarm init, swarm join, service create]
swarm: []

steps:
  one-server:
    diagram: replicas
    setup:
      - { visitors: 8080, hosts: [swarm-manager] }
    checks:
      - { container: web, host: swarm-manager }
      - { port: 8080, visitors: served }

  outage:
    diagram: replicas
    introduces: [power]
    checks:
      - { host: swarm-manager, power: off }
      - { port: 8080, visitors: failing }
    conditions:
      dark:
        - { host: swarm-manager, power: off }
        - { port: 8080, visitors: failing }
    solution:
      - { power: off, host: swarm-manager }

  init:
    diagram: swarm
    setup:
      - visitors: off
      - { power: on, host: swarm-manager }
      - { power: on, host: swarm-worker1 }
      - { power: on, host: swarm-worker2 }
      - until: { host: swarm-manager, engine: running }
      - docker rm -f web
    checks:
      - { node: swarm-manager, role: manager }
      - { id: address, node: swarm-manager, advertises: own }

  join-one:
    diagram: swarm
    checks:
      - { node: swarm-worker1, role: worker }
      - { node: swarm-worker1, status: ready }

  join-two:
    diagram: swarm
    checks:
      - { swarm: { ready: 3 } }
      - { node: swarm-worker2, role: worker, quiet: true, since: 2 }
    solution:
      - host: swarm-worker2
        run: docker swarm join --token {worker-token} 192.168.99.101:2377
      - docker node ls
    outputs:
      nodes:
        run: docker node ls
        mark: Leader
        columns: [ID, HOSTNAME, STATUS, MANAGER STATUS]

  first-service:
    diagram: replicas
    review: true
    variants:
      - { web: site, demo/web:1.0: demo/web:1.1, 3: 2, three: two, 8080: 8000 }
      - { web: shop, demo/web:1.0: nginx:1.25, 3: 5, three: five, 8080: 9000 }
    checks:
      - { service: web, running: 3, publish: 8080:80 }
      - { service: web, spec-image: demo/web:1.0, quiet: true, since: 2 }
      - { service: web, protocol: tcp, quiet: true, since: 3 }
    outputs:
      placed:
        run: docker service ps web
        columns: [NAME, NODE, CURRENT STATE]

  requests:
    diagram: networks
    focus: web
    checks:
      - { port: 8080, answered: 6 }
    outputs:
      answers:
        # Without a terminal, curl would add its progress meter.
        run: for i in $(seq 6); do curl -s -m 2 192.168.99.101:8080; done

  power-off:
    diagram: replicas
    introduces: [fast-forward]
    setup:
      - visitors: 8080
    checks:
      - { host: swarm-worker1, power: off }
      - { node: swarm-worker1, status: down }
      - { tasks: web, on-ready-nodes: 3 }
    solution:
      - { power: off, host: swarm-worker1 }
      - docker node ls
    outputs:
      replaced:
        run: docker service ps web
        mark: \\_
        columns: [NAME, NODE, DESIRED STATE, CURRENT STATE]

revisions:
  - [init, join-one, join-two, three-columns, rotate, on-your-own]
  - [init, join-one, join-two, first-service, requests, power-off]

removed:
  three-columns:
    title: { en: Tell the three columns apart, ko: 노드의 세 가지 상태 구분하기 }
    replacedBy: first-service
    movedTo: nodes#label

  rotate:
    title: { en: Replace a leaked token, ko: 유출된 토큰 교체하기 }
    checks:
      - { swarm: { changed: worker-token } }
      - { swarm: { ready: 3 }, confirmed: true }
    replacedBy: first-service
    movedTo: nodes#leave

  on-your-own:
    title: { en: Bring a host back, ko: 나간 호스트 다시 참가시키기 }
    checks:
      - { swarm: { ready: 3 } }
    replacedBy: first-service
    movedTo: nodes#leave
