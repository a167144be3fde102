# yaml-language-server: $schema=../../public/schemas/lesson.json
number: 9
minutes: 19
highlights: [--health-cmd]

revisions:
  - [too-early, add-check, safe-release, falls-ill, on-your-own]

removed:
  on-your-own:
    title: { en: Give the shop a health check, ko: 헬스 체크 직접 추가하기 }
    checks:
      - { service: shop, health-check: /health }
      - { tasks: shop, healthy: 2 }
      - { service: shop, running: 2 }
    replacedBy: restless

steps:
  too-early:
    diagram: history
    focus: slow
    setup:
      - visitors: 8081
    checks:
      - { requests: slow, refused: true }
      - { service: slow, publish: 8081:80, quiet: true, since: 2 }
    conditions:
      refusing:
        - { requests: slow, refused: true }
        - { service: slow, running: all }
    outputs:
      up:
        at: start
        run: docker service create -d --name slow -p 8081:80 demo/slow:1 >/dev/null; sleep 4; docker service ps slow
        mark: Running
        columns: [NAME, DESIRED STATE, CURRENT STATE]

  add-check:
    diagram: history
    focus: slow
    checks:
      - { service: slow, health-check: true, running: all }
      - { tasks: slow, healthy: 1 }
    conditions:
      checked:
        - { service: slow, health-check: true, running: all }
        - { tasks: slow, healthy: 1 }
    solution:
      - docker service update --health-cmd 'wget -qO- http://localhost:80/ || exit 1' --health-interval 2s --health-start-period 15s slow
      - host: '@slow'
        run: docker ps
    outputs:
      starting:
        at: start
        run: docker service update --health-cmd 'wget -qO- http://localhost/ || exit 1' --health-interval 2s --health-start-period 15s slow -d >/dev/null; sleep 8; docker service ps slow
        mark: Starting
        columns: [NAME, DESIRED STATE, CURRENT STATE]
      well:
        host: '@slow'
        run: docker ps
        mark: healthy

  safe-release:
    diagram: history
    focus: web
    setup:
      - docker service create -d --name web --replicas 2 -p 8080:80 --health-cmd 'wget -qO- http://localhost/health || exit 1' --health-interval 2s --health-retries 2 demo/web:1.0
      - until: { all: [{ service: web, running: 2 }, { tasks: web, healthy: 2 }] }
      - sleep 1
      - visitors: 8080
    checks:
      - id: automatic-rollback
        seen: { service: web, update: rollback_started }
      - { service: web, image: demo/web:1.0, running: 2 }
      - { service: web, update: rollback_completed, zero-downtime: true }
      - { id: released, seen: { service: web, spec-image: demo/web:2.0-sick }, quiet: true, since: 2 }
      - {
          id: order,
          seen: [{ service: web, spec-image: demo/web:2.0-sick }, { service: web, update-order: start-first }],
          quiet: true,
          since: 2,
        }
    outputs:
      undone:
        run: docker service inspect --pretty web
        keep: UpdateStatus|State|Message
        mark: rollback_

  falls-ill:
    diagram: history
    focus: web
    checks:
      - { tasks: web, unhealthy: 1 }
      - { service: web, running: 2 }
    conditions:
      caught:
        - { tasks: web, unhealthy: 1 }
        - { service: web, running: 2 }
    solution:
      - host: '@web'
        run: docker exec $(docker ps -q -f name=web) touch /tmp/sick
      - until: { all: [{ tasks: web, unhealthy: 1 }, { service: web, running: 2 }] }
      - docker service ps web
    outputs:
      replaced:
        run: docker service ps web
        keep: NAME|1\.0
        mark: Complete
        columns: [NAME, CURRENT STATE, ERROR]
      cause:
        host: '@before:web'
        run: docker inspect $(docker ps -aq -f name=web) | grep Output | sort -u
        mark: '500'

  restless:
    diagram: history
    focus: shop
    own: true
    diagnosis: true
    setup:
      - visitors: off
      - docker service ls -q | xargs -r docker service rm; sleep 3
    checks:
      - { service: shop, running: 2 }
      - { id: guarded, service: shop, health-check: /health }
      - { service: shop, repository: demo/shop, quiet: true }
    faults:
      no-curl:
        setup:
          - docker service create -d --name shop --replicas 2 --health-cmd 'curl -f http://localhost/health || exit 1' --health-interval 2s --health-start-period 15s demo/shop:1.1
          - sleep 30
        solution:
          - docker service update --health-cmd 'wget -qO- http://localhost/health || exit 1' shop
      impatient:
        setup:
          - docker service create -d --name shop --replicas 2 --health-cmd 'wget -qO- http://localhost/health || exit 1' --health-interval 1s --health-retries 2 demo/shop:1.1
          - sleep 20
        solution:
          - docker service update --health-start-period 15s shop
      really-sick:
        setup:
          - docker service create -d --name shop --replicas 2 --health-cmd 'wget -qO- http://localhost/health || exit 1' --health-interval 2s --health-start-period 15s demo/shop:1.1
          - until: { service: shop, running: 2 }
          - docker service update -d --image demo/shop:2.0 shop
          - until: { service: shop, update: paused }
          - sleep 10
        solution:
          - docker service rollback shop

experiments:
  fast-release:
    choices:
      parallelism: [1, 2, 4]
      order: [stop-first, start-first]
      check:
        off: ''
        on: --health-cmd 'wget -qO- http://localhost/' --health-interval 2s --health-start-period 15s
    setup:
      - docker service create --name shop --replicas 4 -p 80:80 {check} demo/slow:1
      - sleep 10
      - visitors: 80
    events:
      - docker service update --force --update-parallelism {parallelism} --update-order {order} shop
    length: 75s
    results:
      failed: { requests: failed }
      done: { until: { service: shop, update: completed } }
    expects:
      - { when: { check: off }, failed: '> 0' }
      - { when: { check: on, order: start-first }, failed: 0 }
      - { when: { check: on, order: start-first, parallelism: 4 }, done: '< 20s' }
      - { when: { check: on, parallelism: [1, 2] }, failed: 0, done: '> 20s' }
      - { when: { check: on, order: stop-first, parallelism: 4 }, failed: '> 0' }
