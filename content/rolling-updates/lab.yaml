# yaml-language-server: $schema=../../public/schemas/lesson.json
number: 7
minutes: 20
highlights: [service update --image]

revisions:
  - [before, update, policy, timed, no-gap, what-replaces, on-your-own]

removed:
  on-your-own:
    title: { en: Release at peak traffic, ko: 가장 바쁜 시간에 직접 배포하기 }
    checks:
      - { service: myweb3, image: nginx:1.25, update-parallelism: 1, update-delay: 5s }
      - { service: myweb3, update: completed }
      - never: { tasks: myweb3, running: < 3 }
    replacedBy: peak

steps:
  before:
    diagram: replicas
    focus: myweb2
    checks:
      - { service: myweb2, running: 3, image: nginx:1.10 }
    solution:
      - docker service create --name myweb2 --replicas 3 nginx:1.10
    outputs:
      created:
        run: docker service inspect --pretty myweb2
        keep: 'Image:'
        mark: sha256

  update:
    diagram: history
    focus: myweb2
    checks:
      - { service: myweb2, image: nginx:1.11, update: completed }
    outputs:
      slots:
        run: docker service ps myweb2
        mark: \\_
        columns: [NAME, IMAGE, CURRENT STATE]

  policy:
    diagram: replicas
    focus: myweb3
    setup:
      - docker service ls -q | xargs -r docker service rm; sleep 3
    checks:
      - { service: myweb3, update-delay: 10s, update-parallelism: 2, running: 4 }
      - { service: myweb3, spec-image: nginx:1.10, quiet: true, since: 2 }
    conditions:
      paced: { service: myweb3, update-delay: 10s, update-parallelism: 2, running: 4 }
    outputs:
      policy:
        run: docker service inspect --pretty myweb3
        keep: UpdateConfig|Parallelism:\t2|Delay|On failure|Update order
        mark: Parallelism|Delay

  timed:
    diagram: history
    focus: myweb3
    introduces: [speed, timeline]
    checks:
      - { service: myweb3, image: nginx:1.11, update: completed }
    solution:
      - docker service update --image nginx:1.11 myweb3
      - until: { service: myweb3, update: completed }
      - docker service inspect --pretty myweb3
    outputs:
      done:
        run: docker service inspect --pretty myweb3
        keep: UpdateStatus|State|Started|Completed|Message
        mark: completed

  no-gap:
    diagram: replicas
    focus: solo
    # Nodes learn of a published port a moment after its task has started.
    setup:
      - docker service ls -q | xargs -r docker service rm; sleep 3
      - docker service create -d --name solo -p 8080:80 demo/web:1.0
      - until: { service: solo, running: 1 }
      - sleep 1
      # Each node has its own round robin, so only requests to a single one show the short overlap.
      - { visitors: 8080, hosts: [swarm-manager] }
    checks:
      - { service: solo, image: demo/web:1.1, update-order: start-first }
      - { service: solo, zero-downtime: true }
    conditions:
      gap:
        - { service: solo, update-order: stop-first, redeployed: true, update: completed, running: 1 }
        - { tasks: solo, shutdown: 1 }
      overlap: { service: solo, update-order: start-first, image: demo/web:1.1, zero-downtime: true, running: 1 }

  what-replaces:
    diagram: history
    focus: solo
    diagnosis: false
    setup:
      - visitors: off
    checks:
      - { service: solo, label: team=a, env: A=1 }
      - question: keeper
      - { service: solo, replicas: '>= 1', quiet: true, since: 3 }
    conditions:
      replaced: { service: solo, label: team=a, env: A=1, running: 1 }
    outputs:
      rows:
        run: docker service ps solo
        keep: NAME|1\.1
        mark: Running

  peak:
    diagram: history
    focus: myweb3
    own: true
    variants:
      - { nginx:1.25: nginx:1.26, 5: 3 }
      - { nginx:1.25: nginx:alpine, 5: 8 }
    setup:
      - visitors: off
      - docker service ls -q | xargs -r docker service rm; sleep 3
      - docker service create --replicas 4 --name myweb3 --update-delay 10s --update-parallelism 2 nginx:1.11
    checks:
      - { service: myweb3, image: nginx:1.25, update-delay: 5s }
      - { service: myweb3, update: completed }
      - id: all-four
        never: { tasks: myweb3, running: < 4 }
      - { id: one-extra, service: myweb3, update-parallelism: 1, quiet: true }
      - { service: myweb3, replicas: 4, update-order: start-first, quiet: true }
    solution:
      - docker service update --update-order start-first --update-parallelism 1 --update-delay 5s --image nginx:1.25 myweb3
