# yaml-language-server: $schema=../../public/schemas/lesson.json
number: 2
minutes: 15
highlights: [service create, service ps]

steps:
  create:
    diagram: replicas
    introduces: [why]
    checks:
      - { service: myweb, running: 2, publish: 80:80 }
      - { service: myweb, repository: nginx, quiet: true, since: 2 }
      - { service: myweb, protocol: tcp, quiet: true, since: 3 }
    outputs:
      listed:
        run: docker service ls
        mark: 2/2

  find-it:
    diagram: replicas
    focus: myweb
    diagnosis: false
    checks:
      - question: where
      - question: named
      - id: listed
        printed: myweb.1
        by: [docker service ps, docker node ps, docker ps, docker container inspect, docker service logs, docker stats]
    conditions:
      one-host:
        - { service: myweb, running: 2 }
        - { printed: myweb., by: docker ps }
    outputs:
      container:
        host: '@myweb'
        run: docker ps
        mark: myweb\.1
        columns: [IMAGE, PORTS, NAMES]

  mark-one:
    diagram: networks
    focus: myweb
    checks:
      - { requests: myweb, answered-by: 2 }
      - { id: edited, requests: myweb, responses-differ: true }
    conditions:
      differ:
        - { service: myweb, running: 2 }
        - { requests: myweb, responses-differ: true }
    solution:
      - host: '@myweb'
        run: docker exec $(docker ps -q -f name=myweb) sh -c 'echo hi > /usr/share/nginx/html/index.html'
      - for i in $(seq 10); do curl -s 192.168.99.101 | head -1; done
    outputs:
      mixed:
        run: for i in $(seq 10); do curl -s 192.168.99.101 | head -1; done
        mark: hi

  bad-image:
    diagram: replicas
    focus: typo
    checks:
      - { tasks: typo, rejected: 1 }
      - { id: looked, printed: Rejected, by: [docker service ps, docker node ps] }
      - { service: typo, running: 1 }
    solution:
      - docker service create -d --name typo nginx:1.99
      - until: { tasks: typo, rejected: 1 }
      - docker service ps typo
      - docker service update --image nginx:1.25 typo
    outputs:
      rejected:
        at: start
        run: docker service create -d --name typo nginx:1.99 >/dev/null 2>&1; sleep 7; docker service ps typo
        mark: Rejected
        columns: [NAME, CURRENT STATE, ERROR]
      reason:
        at: start
        run: docker service create -d --name typo nginx:1.99 >/dev/null 2>&1; sleep 3; docker service ps --no-trunc typo
        keep: ERROR|not found
        mark: not found
        columns: [ERROR]

  remove:
    diagram: replicas
    focus: myweb
    checks:
      - { service: myweb, exists: false }
      - { service: typo, exists: false }
    solution:
      - docker service rm myweb typo
    outputs:
      gone:
        run: docker service ls

  on-your-own:
    diagram: replicas
    focus: shop
    own: true
    variants:
      - { shop: store, '1.25': '1.27', 3: 2, three: two, 8080: 8090 }
      - { shop: forum, 쇼핑몰: 게시판, 3: 4, three: four, 8080: 9000 }
    checks:
      - { service: shop, running: 3, image: nginx:1.25, publish: 8080:80 }
      - { service: shop, protocol: tcp, quiet: true, since: 3 }
    solution:
      - docker service create --name shop --replicas 3 -p 8080:80 nginx:1.25
