# yaml-language-server: $schema=../../public/schemas/lesson.json
number: 29
primer: true
minutes: 15
highlights: [run, logs, exec]
hosts: [swarm-manager]
swarm: []

steps:
  run:
    diagram: containers
    focus: [web, nginx]
    checks:
      - { container: web, host: swarm-manager }
      # A `+` marks the processes that have their terminal.
      - { id: background, run: "! ps -eo stat,args | grep -E '[+] +docker (container )?run'" }
      - { container: web, repository: nginx, quiet: true, since: 2 }
    conditions:
      started: { container: web, host: swarm-manager }
    outputs:
      running:
        run: docker ps
        mark: web
        columns: [IMAGE, STATUS, NAMES]

  port:
    diagram: containers
    focus: [web, nginx]
    checks:
      - { container: web, host: swarm-manager }
      - { port: 8080, answered: 1 }
      - { id: published, run: docker port web 80, prints: ':8080' }
    solution:
      - docker rm -f web
      - docker run -d --name web -p 8080:80 nginx
      - docker ps
      - curl localhost:8080

  exec:
    diagram: containers
    focus: web
    checks:
      - { id: note, run: docker exec web ls /note }
    conditions:
      own-file:
        - { container: web, host: swarm-manager }
        - { printed: note, by: [ls, find], in: web }

  second:
    diagram: containers
    focus: [web, web2]
    diagnosis: false
    checks:
      - { container: web2, host: swarm-manager }
      - question: note
      - { container: web2, repository: nginx, quiet: true, since: 2 }
      - { id: listed, printed: usr, by: [ls, find, du], in: web2 }
    conditions:
      twins:
        - { container: web, host: swarm-manager }
        - { container: web2, host: swarm-manager }

  logs:
    diagram: containers
    focus: db
    diagnosis: false
    checks:
      - { id: read, printed: POSTGRES_PASSWORD, by: docker logs db }
      - { id: created, run: docker logs db, quiet: true }
      - question: cause
      - { container: db, repository: postgres, quiet: true, since: 2 }

  env:
    diagram: containers
    focus: db
    checks:
      - { container: db, host: swarm-manager }
      - { id: ready, run: docker logs db, prints: ready to accept connections }
    conditions:
      configured: { container: db, host: swarm-manager, for: 3s }

  on-your-own:
    own: true
    diagram: containers
    focus: shop
    variants:
      - { shop: forum, 9000: 7000 }
      - { shop: admin, 9000: 5000, live: test }
    setup:
      # Otherwise the first visitor would arrive just before the app listens.
      - visitors: 9000
      - docker run -d --name shop -p 9000:80 demo/web:1.0
    checks:
      - { container: shop, host: swarm-manager }
      - { id: version, run: 'curl -s localhost:9000', prints: web 1.1 }
      - { id: mode, run: docker exec shop env, prints: "MODE=live\n" }
    solution:
      - docker rm -f shop
      - docker run -d --name shop -p 9000:80 -e MODE=live demo/web:1.1
