# yaml-language-server: $schema=../../public/schemas/lesson.json
number: 4
minutes: 15
highlights: [rm -f, service ps]

setup:
  - docker service create -d --name web --replicas 3 nginx:1.25
  - until: { service: web, running: 3 }

steps:
  kill-one:
    diagram: replicas
    focus: web
    checks:
      - { tasks: web, failed: 1, exited: true }
      - { service: web, running: 3 }
    outputs:
      waiting:
        at: start
        run: docker rm -f $(docker ps -q -f name=web) >/dev/null; sleep 1; docker service ps web
        mark: Ready +Ready|Failed
        columns: [NAME, DESIRED STATE, CURRENT STATE]

  how-it-died:
    diagram: replicas
    focus: web
    checks:
      - { id: stopped, tasks: web, complete: 1, exited: true }
      - { id: killed, tasks: web, failed: 1, exited: true }
      - { service: web, running: 3 }
    conditions:
      both-ended:
        - { tasks: web, complete: 1, failed: 1, exited: true }
        - { service: web, running: 3 }
    outputs:
      traces:
        run: docker service ps web
        keep: NAME|Complete|Failed
        mark: Complete|Failed
        columns: [NAME, CURRENT STATE, ERROR]

  slower:
    diagram: replicas
    focus: web
    checks:
      - { service: web, restart-delay: 15s }
      # With the default delay, a new task waits for five seconds.
      - id: new-task-web
        seen: { tasks: web, restarting: true, for: 12s }
      - { service: web, running: 3 }
    conditions:
      delay-set: { service: web, restart-delay: 15s, running: 3 }

  crash-loop:
    diagram: history
    focus: loop
    checks:
      - { tasks: loop, failed: 2, stopped: true }
    solution:
      - docker service create -d --name loop demo/web:2.0-crash
      - until: { tasks: loop, failed: 2 }
      - docker service ps loop
      - docker service update -d --restart-condition on-failure --restart-max-attempts 3 loop
    outputs:
      rested:
        run: docker service ps loop
        columns: [NAME, CURRENT STATE, ERROR]

  exits-zero:
    diagram: replicas
    focus: shell
    setup:
      - docker service ls -q | xargs -r docker service rm; sleep 3
    checks:
      - { id: exited, tasks: shell, complete: 1 }
      - { service: shell, stable-for: 10s }
      - { service: shell, replicas: '>= 1', quiet: true, since: 3 }
    solution:
      - docker service create -d --name shell alpine
      - until: { tasks: shell, complete: 1 }
      - docker service ps shell
      - docker service update --args "sleep 10000" shell
    outputs:
      again:
        at: start
        run: docker service create -d --name shell alpine >/dev/null; sleep 14; docker service ps shell
        mark: Complete
        columns: [NAME, CURRENT STATE, ERROR]

  on-your-own:
    diagram: history
    focus: flaky
    own: true
    variants:
      - { flaky: cart, 20: 45 }
      - { flaky: search, 20: 30 }
    setup:
      - docker service ls -q | xargs -r docker service rm; sleep 3
      - docker service create -d --name flaky demo/web:2.0-crash
      - sleep 20
    checks:
      - { service: flaky, restart-delay: 20s }
      - {
          id: keeps-trying,
          all:
            [
              { seen: { tasks: flaky, restarting: true, for: 18s } },
              { service: flaky, restart-max-attempts: 0 },
              {
                run: "docker service inspect -f '{{.Spec.TaskTemplate.RestartPolicy.Condition}}' flaky | grep -v none",
              },
            ],
          quiet: true,
          since: 2,
        }
    solution:
      - docker service update -d --restart-delay 20s flaky

experiments:
  restart-policy:
    choices:
      condition: [on-failure, any]
      delay: [5s, 20s]
      attempts: { three: 3, unlimited: 0 }
    setup:
      - docker swarm update --task-history-limit 20
      - docker network create -d overlay back
      - docker service create --name db --network back demo/web:1.0
      - { file: /root/app.sh, content: "trap 'exit 0' TERM\nwhile timeout 2 wget -qO- db; do sleep 1; done\nexit 1\n" }
      - docker config create app.sh /root/app.sh
      - docker service create --name app --network back --config app.sh --constraint node.role==manager alpine sh /app.sh
      - docker service update --restart-condition {condition} --restart-delay {delay} --restart-max-attempts {attempts} app
    events:
      - docker service scale -d db=0
      - wait: 30s
      - docker service scale -d db=1
      - wait: 25s
      - docker stop $(docker ps -lq -f name=app)
    length: 105s
    focus: app
    results:
      crashes:
        run: docker service ps app | grep -c Failed
      up: { holds: { service: app, running: 1 } }
    expects:
      - { when: { condition: on-failure }, up: false }
      - { when: { delay: 5s, attempts: three }, up: false }
      - { when: { condition: any, delay: 5s, attempts: unlimited }, up: true, crashes: 6 }
      - { when: { condition: any, delay: 20s }, up: true, crashes: 2 }
