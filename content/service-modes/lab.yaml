# yaml-language-server: $schema=../../public/schemas/lesson.json
number: 3
minutes: 14
highlights: [--replicas, --mode global]
hosts: [swarm-manager, swarm-worker1, swarm-worker2, swarm-worker3]
swarm: [swarm-manager, swarm-worker1, swarm-worker2]

revisions:
  - [replicated, scale-up, to-zero, global, new-node, switch-mode, on-your-own]

removed:
  on-your-own:
    title: { en: Choose the right modes, ko: 알맞은 모드 고르기 }
    checks:
      - { all: [{ service: agent, mode: global }, { tasks: agent, per-active-node: 1 }] }
      - { service: api, running: 5 }
    replacedBy: three-owners

steps:
  replicated:
    diagram: replicas
    checks:
      - { service: myweb, mode: replicated, running: 2 }
    solution:
      - docker service create --name myweb --replicas 2 -p 80:80 nginx
    outputs:
      created:
        run: docker service ls
        mark: 2/2

  scale-up:
    diagram: replicas
    focus: myweb
    checks:
      - { service: myweb, running: 4 }
    conditions:
      four:
        - { service: myweb, running: 4 }
        - never: { service: myweb, replicas: '> 4' }
    solution:
      - docker service scale myweb=4
    outputs:
      spread:
        run: docker service ps myweb
        mark: myweb\.[34]

  to-zero:
    diagram: replicas
    focus: myweb
    checks:
      - id: myweb-no-tasks
        seen: { service: myweb, scaled-to-zero: true }
      - { service: myweb, running: 2 }
    conditions:
      empty: { service: myweb, scaled-to-zero: true }
      back: { service: myweb, running: 2, once: { service: myweb, scaled-to-zero: true } }

  global:
    diagram: replicas
    focus: global_web
    checks:
      - { service: global_web, mode: global, running: 3 }
      - { service: global_web, repository: nginx, quiet: true, since: 2 }
    solution:
      - docker service create --name global_web --mode "global" nginx
      - docker service ps global_web
    outputs:
      nodes:
        run: docker service ps global_web

  new-node:
    diagram: replicas
    focus: [global_web, myweb]
    checks:
      # Their usual words would answer the prediction.
      - { id: new-node-works, tasks: global_web, node: swarm-worker3, running: 1 }
      - { id: hands-off, tasks: myweb, kept: true }
    conditions:
      only-global:
        - { tasks: global_web, node: swarm-worker3, running: 1 }
        - { tasks: myweb, node: swarm-worker3, running: 0 }
    solution:
      - docker swarm join-token worker
      - host: swarm-worker3
        run: docker swarm join --token {worker-token} 192.168.99.101:2377
    outputs:
      reacted:
        run: docker service ls
        mark: 4/4

  switch-mode:
    diagram: replicas
    focus: myweb
    setup:
      - visitors: 80
    checks:
      - { service: myweb, mode: global, running: 4 }
      - { service: myweb, reachable-on: 80, since: 2 }
    conditions:
      namesake: { service: myweb, mode: global, running: all }
    solution:
      - docker service rm myweb && docker service create --name myweb --mode global -p 80:80 nginx
    outputs:
      refused:
        at: start
        run: docker service update --mode global myweb
        mark: unknown flag

  three-owners:
    diagram: replicas
    focus: [agent, api, mailer]
    own: true
    diagnosis: true
    variants:
      - { agent: monitor, api: orders, 5: 7, five: seven }
      - { agent: probe, api: search, 5: 6, five: six }
    setup:
      - visitors: off
      - docker service ls -q | xargs -r docker service rm; sleep 3
    checks:
      # One line for each service would say which one is wrong.
      - id: suited
        all:
          - { service: agent, mode: global }
          - { tasks: agent, per-active-node: 1 }
          - { service: api, mode: replicated, running: 5 }
          - { service: mailer, mode: replicated, running: 1 }
      - id: settings
        all:
          - { service: agent, repository: nginx, env: WARN_AT=90 }
          - { service: api, repository: nginx, publish: 8080:80, protocol: tcp }
          - { service: mailer, repository: nginx, env: SEND_AT=7 }
        quiet: true
    faults:
      right-today:
        setup:
          - docker service create -d --name agent -e WARN_AT=90 --replicas 4 nginx
          - docker service create -d --name api -p 8080:80 --replicas 5 nginx
          - docker service create -d --name mailer -e SEND_AT=7 nginx
          - until:
              {
                all:
                  [{ service: agent, running: all }, { service: api, running: all }, { service: mailer, running: all }],
              }
        solution:
          - docker service rm agent && docker service create --name agent -e WARN_AT=90 --mode global nginx
      wrong-count:
        setup:
          - docker service create -d --name agent -e WARN_AT=90 --mode global nginx
          - docker service create -d --name api -p 8080:80 --mode global nginx
          - docker service create -d --name mailer -e SEND_AT=7 nginx
          - until:
              {
                all:
                  [{ service: agent, running: all }, { service: api, running: all }, { service: mailer, running: all }],
              }
        solution:
          - docker service rm api && docker service create --name api -p 8080:80 --replicas 5 nginx
      global-mailer:
        setup:
          - docker service create -d --name agent -e WARN_AT=90 --mode global nginx
          - docker service create -d --name api -p 8080:80 --replicas 5 nginx
          - docker service create -d --name mailer -e SEND_AT=7 --mode global nginx
          - until:
              {
                all:
                  [{ service: agent, running: all }, { service: api, running: all }, { service: mailer, running: all }],
              }
        solution:
          - docker service rm mailer && docker service create --name mailer -e SEND_AT=7 nginx

experiments:
  coming-and-going:
    choices:
      mode:
        replicated: --replicas 3
        global: --mode global
      event:
        join: { run: 'docker swarm join --token {worker-token} 192.168.99.101:2377', host: swarm-worker3 }
        loss: { power: off, host: swarm-worker1 }
        reboot: [{ power: off, host: swarm-worker1 }, { wait: 25s }, { power: on, host: swarm-worker1 }]
    swarm: [swarm-manager, swarm-worker1, swarm-worker2]
    setup:
      - docker service create --name collector {mode} nginx
    events: ['{event}']
    length: 40s
    focus: [collector, swarm-manager]
    results:
      without:
        run: >-
          docker node ls --format '{{.Hostname}} {{.Status}}' | awk '/Ready/ { print $1 }' |
          grep -cvxF "$(docker service ps -f desired-state=running --format '{{.Node}}' collector)"
      double:
        run: docker service ps -f desired-state=running --format '{{.Node}}' collector | sort | uniq -d | wc -l
    expects:
      - { when: { mode: global }, without: 0, double: 0 }
      - { when: { mode: replicated, event: join }, without: 1, double: 0 }
      - { when: { mode: replicated, event: loss }, without: 0, double: 1 }
      - { when: { mode: replicated, event: reboot }, without: 1, double: 1 }
