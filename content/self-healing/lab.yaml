# yaml-language-server: $schema=../../public/schemas/lesson.json
number: 4
minutes: 14
highlights: [rm -f, service ps, service logs]

revisions:
  - [kill-one, how-it-died, slower, crash-loop, exits-zero, on-your-own]

removed:
  slower:
    title: { en: Change the restart delay, ko: 재시작 간격 바꾸기 }
    checks:
      - { service: web, restart-delay: 15s }
      - seen: { tasks: web, restarting: true, for: 12s }
      - { service: web, running: 3 }
    replacedBy: crash-loop

  on-your-own:
    title: { en: Slow down the restarts, ko: 재시작 속도 직접 늦추기 }
    checks:
      - { service: flaky, restart-delay: 20s }
    replacedBy: not-back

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

  crash-loop:
    diagram: history
    focus: loop
    checks:
      - { tasks: loop, failed: 2, stopped: true }
    solution:
      - docker service create -d --name loop demo/web:2.0-crash
      - until: { tasks: loop, failed: 2 }
      - docker service ps loop
      - docker service logs loop
      - docker service update -d --restart-delay 2s --restart-condition on-failure --restart-max-attempts 3 loop
    outputs:
      rested:
        run: sleep 25; docker service ps loop
        columns: [NAME, CURRENT STATE, ERROR]
      policy:
        run: docker service inspect loop | grep -A 3 RestartPolicy
        mark: MaxAttempts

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

  not-back:
    diagram: replicas
    focus: cache
    own: true
    diagnosis: true
    setup:
      - docker service ls -q | xargs -r docker service rm; sleep 3
    checks:
      - { id: up, service: cache, running: 1, stable-for: 5s }
      # Listed from the start, it would say whether the policy is the cause.
      - {
          id: heals,
          service: cache,
          restart-condition: any,
          restart-max-attempts: 0,
          restart-delay: '<= 10s',
          quiet: true,
        }
      - { service: cache, repository: redis, quiet: true }
      - id: serves
        run: docker service logs --raw $(docker service ps -q -f desired-state=running cache) 2>&1 | grep -qi redis
        quiet: true
    faults:
      clean-exit:
        setup:
          - docker service create -d --name cache --restart-condition on-failure redis
          - until: { service: cache, running: 1 }
          - host: '@cache'
            run: docker stop $(docker ps -q -f name=cache)
          - sleep 20
        solution:
          - docker service update --restart-condition any cache
      gave-up:
        setup:
          - docker service create -d --name cache --restart-max-attempts 2 redis
          - until: { service: cache, running: 1 }
          - host: '@cache'
            run: docker kill $(docker ps -q -f name=cache)
          - sleep 8
          - until: { service: cache, running: 1 }
          - host: '@cache'
            run: docker kill $(docker ps -q -f name=cache)
          - sleep 8
          - until: { service: cache, running: 1 }
          - host: '@cache'
            run: docker kill $(docker ps -q -f name=cache)
          - sleep 20
        solution:
          - docker service update --restart-max-attempts 0 cache
      long-delay:
        setup:
          - docker service create -d --name cache --restart-delay 30m redis
          - until: { service: cache, running: 1 }
          - host: '@cache'
            run: docker kill $(docker ps -q -f name=cache)
          - sleep 60
        solution:
          - docker service update --restart-delay 5s cache
      bad-command:
        setup:
          - docker service create -d --name cache redis redis-sever
          - sleep 20
        solution:
          - docker service update --args redis-server cache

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
