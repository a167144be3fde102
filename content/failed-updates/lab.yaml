# yaml-language-server: $schema=../../public/schemas/lesson.json
number: 8
minutes: 22
highlights: [service rollback]

setup:
  - docker service create -d --name web --replicas 3 -p 8080:80 demo/web:1.0
  - until: { service: web, running: 3 }
  - visitors: 8080

revisions:
  - [paused, rollback, rollback-twice, automatic, canary, continue, on-your-own]

removed:
  on-your-own:
    title: { en: Repair a bad release, ko: 잘못된 배포 직접 복구하기 }
    checks:
      - { service: web, image: demo/web:1.1, running: 3, update-failure-action: rollback }
    replacedBy: since-lunch

steps:
  paused:
    diagram: replicas
    diagnosis: false
    checks:
      - { service: web, update: paused }
      - question: reached
      - { service: web, spec-image: demo/web:2.0-crash, quiet: true, since: 2 }
    outputs:
      stopped:
        run: sleep 2; docker service ps web
        mark: 2\.0-crash
        columns: [NAME, IMAGE, CURRENT STATE]

  rollback:
    diagram: replicas
    checks:
      - { service: web, image: demo/web:1.0, running: 3 }
    solution:
      - docker service rollback web
    outputs:
      back:
        run: docker service ps -f desired-state=running web
        mark: 1\.0
        columns: [NAME, IMAGE, CURRENT STATE]

  rollback-twice:
    diagram: replicas
    checks:
      - id: web-back-2
        seen: { service: web, spec-image: demo/web:2.0-crash }
      - id: looked
        printed: 2.0-crash
        by: [docker service ls, docker service ps web, docker service inspect web, docker node ps, docker ps]
        once: { service: web, spec-image: demo/web:2.0-crash }
    conditions:
      forward: { service: web, spec-image: demo/web:2.0-crash }
    outputs:
      forward:
        at: start
        run: docker service rollback -d web >/dev/null; docker service ls
        mark: crash
        columns: [NAME, IMAGE]

  automatic:
    diagram: history
    focus: web
    setup:
      - docker service update -d --image demo/web:1.0 web
      - until: { service: web, image: demo/web:1.0, running: 3 }
      - visitors: 8080
    checks:
      - { id: protected, service: web, update-failure-action: rollback }
      - id: automatic-rollback
        seen: { service: web, update: rollback_started }
      - { service: web, update: rollback_completed, running: 3 }
      - { id: released, seen: { service: web, spec-image: demo/web:2.0-crash }, quiet: true, since: 2 }
    conditions:
      undone:
        - { seen: { service: web, update: rollback_started } }
        - { service: web, update-failure-action: rollback, update: rollback_completed, running: 3 }
    solution:
      - docker service update --update-failure-action rollback web
      - docker service update --image demo/web:2.0-crash web
    outputs:
      undone:
        run: docker service inspect --pretty web
        keep: UpdateStatus|State|Message|On failure
        mark: rollback_

  canary:
    diagram: history
    focus: web
    checks:
      - id: web-paused-one
        seen:
          - { service: web, update: paused }
          - { tasks: web, image: demo/web:2.0-crash, slots: 1 }
      - { service: web, image: demo/web:1.0, quiet: true }
      - { id: recovered, service: web, running: 3 }
    conditions:
      contained:
        - { seen: [{ service: web, update: paused }, { tasks: web, image: demo/web:2.0-crash, slots: 1 }] }
        - { service: web, update: rollback_completed, running: 3 }
    outputs:
      one:
        at: start
        run: docker service update --update-delay 10s --update-failure-action pause web >/dev/null; docker service update --image demo/web:2.0-crash web >/dev/null 2>&1; sleep 6; docker service ps -f desired-state=running web
        columns: [NAME, IMAGE, CURRENT STATE]

  continue:
    diagram: history
    focus: web
    checks:
      - id: every-slot-web
        seen: { tasks: web, image: demo/web:2.0-crash, slots: 3 }
      - { service: web, image: demo/web:1.1, running: 3 }
    conditions:
      in-vain:
        - { tasks: web, image: demo/web:2.0-crash, slots: 3 }
        - { service: web, spec-image: demo/web:2.0-crash, update: completed }
    solution:
      - docker service update -d --update-failure-action continue --image demo/web:2.0-crash web
      - until: { all: [{ tasks: web, image: demo/web:2.0-crash, slots: 3 }, { service: web, update: completed }] }
      - docker service inspect --pretty web
      - docker service update --image demo/web:1.1 web
    outputs:
      finished:
        at: start
        run: docker service update -d --update-failure-action continue --image demo/web:2.0-crash web >/dev/null; sleep 70; docker service inspect --pretty web
        keep: UpdateStatus|State|Message|Completed
        mark: completed

  since-lunch:
    diagram: replicas
    own: true
    diagnosis: true
    setup:
      - docker service rm web; sleep 3
      - docker service create --name web --replicas 3 -p 8080:80 demo/web:1.1
      - visitors: 8080
    checks:
      - { service: web, running: all, stable-for: 5s }
      - { service: web, update-failure-action: rollback }
      - { service: web, min-replicas: 3, repository: demo/web, quiet: true }
      - { service: web, reachable-on: 8080, quiet: true }
    faults:
      scaled-since:
        setup:
          - docker service update -d --image demo/web:2.0-crash web
          - until: { service: web, update: paused }
          - docker service scale -d web=4
          - sleep 10
        solution:
          - docker service update --update-failure-action rollback --image demo/web:1.1 web
      not-the-image:
        setup:
          - docker service update -d --args /app/start.sh web
          - until: { service: web, update: paused }
          - sleep 10
        solution:
          - docker service rollback web
          - docker service update --update-failure-action rollback web

experiments:
  bad-release:
    choices:
      crash: { soon: 2, late: 15 }
      monitor: [5s, 30s]
      action: [pause, rollback, continue]
    setup:
      - docker swarm update --task-history-limit 20
      - docker service create --name web --replicas 3 -p 80:80 demo/web:1.0
      - docker service update --update-monitor {monitor} --update-failure-action {action} web
      - visitors: 80
    events:
      - docker service update -d --image demo/web:1.1 --args "sh -c 'web & sleep {crash}; exit 1'" web
    length: 60s
    results:
      crashes:
        run: docker service ps web | grep -c Failed
      state:
        run: docker service inspect -f '{{.UpdateStatus.State}}' web
    expects:
      - { when: { monitor: 30s, action: rollback }, state: rollback_completed }
      - { when: { crash: late, monitor: 5s }, state: completed }
