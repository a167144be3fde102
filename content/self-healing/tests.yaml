# yaml-language-server: $schema=../../public/schemas/lesson-tests.json
kill-one:
  alternatives:
    - - docker kill $(docker ps -q -f name=web)
    - - host: swarm-worker1
        run: docker rm -f $(docker ps -q -f name=web)
  nearMisses:
    - actions:
        - docker stop $(docker ps -q -f name=web)
      unmet: { tasks: web, failed: 1, exited: true }
      message:
        en: No web task has ended as Failed yet.
        ko: Failed로 끝난 web 태스크가 아직 없어요.
    - actions:
        - { power: off, host: swarm-worker1 }
        - sleep 30
        - { power: on, host: swarm-worker1 }
      unmet: { tasks: web, failed: 1, exited: true }
      message:
        en: Tasks that stopped because their host or engine went down don't count.
        ko: 호스트나 엔진이 꺼져서 끝난 태스크는 세지 않아요.
    - actions:
        - host: swarm-worker1
          run: systemctl restart docker
      unmet: { tasks: web, failed: 1, exited: true }
    - actions:
        - docker rm -f $(docker ps -q -f name=web)
        - docker service scale -d web=2
      unmet: { service: web, running: 3 }
      message:
        en: web is set to run 2 tasks, but it should run 3.
        ko: web의 태스크가 2개로 설정돼 있어요. 3개여야 해요.
  expects:
    - at: start
      run: docker rm -f $(docker ps -q -f name=web); sleep 1; docker service ps --format '{{.DesiredState}} {{.CurrentState}} {{.Error}}' web
      stdout: |
        Ready Ready less than a second ago 
        Shutdown Failed 1 second ago "task: non-zero exit (137)"
    - at: start
      run: docker rm -f $(docker ps -q -f name=web); sleep 7; docker service ls --format '{{.Replicas}}'
      stdout: |
        3/3

how-it-died:
  alternatives:
    - - host: swarm-worker2
        run: docker stop $(docker ps -q -f name=web)
      - host: swarm-worker1
        run: docker rm -f $(docker ps -q -f name=web)
    - - docker kill -s QUIT $(docker ps -q -f name=web)
      - host: swarm-worker1
        run: docker kill $(docker ps -q -f name=web)
  nearMisses:
    - actions:
        - host: swarm-worker1
          run: docker kill $(docker ps -q -f name=web)
        - host: swarm-worker2
          run: docker kill $(docker ps -q -f name=web)
      unmet: stopped
      message:
        en: 'End one container with `docker stop`.'
        ko: '컨테이너 하나를 `docker stop`으로 종료하세요.'
    - actions:
        - host: swarm-worker1
          run: docker stop $(docker ps -q -f name=web)
      unmet: killed
      message:
        en: 'End another container with `docker kill`.'
        ko: '다른 컨테이너 하나를 `docker kill`로 종료하세요.'
  expects:
    - run: docker service ps --format '{{.CurrentState}}|{{.Error}}|' web | sed 's/ [0-9].*ago//' | sort | uniq
      stdout: |
        Complete||
        Failed|"task: non-zero exit (137)"|
    - host: swarm-worker1
      run: docker start $(docker ps -aq -f name=web -f status=exited | head -1) >/dev/null; sleep 2; docker ps -q -f name=web | wc -l
      stdout: |
        2

crash-loop:
  alternatives:
    - - docker service create -d --name loop --restart-condition on-failure --restart-max-attempts 3 demo/web:2.0-crash
    - - docker service create -d --name loop demo/web:2.0-crash
      - until: { tasks: loop, failed: 2 }
      - docker service scale -d loop=0
    - - docker service create -d --name loop demo/web:2.0-crash
      - until: { tasks: loop, failed: 2 }
      - docker service update -d --restart-condition none loop
  nearMisses:
    - actions:
        - docker service create -d --name loop demo/web:2.0-crash
      unmet: { tasks: loop, stopped: true }
      message:
        en: loop still has a task that hasn't stopped.
        ko: loop에 아직 끝나지 않은 태스크가 있어요.
    - actions:
        - docker service create -d --name loop demo/web:2.0-crash
        - sleep 20
        - docker service rm loop
      unmet: { tasks: loop, stopped: true }
      message:
        en: There's no service named loop.
        ko: loop 서비스가 없어요.
    - actions:
        - docker service create -d --name loop demo/web:2.0-crash
        - docker service update -d --restart-delay 2 --restart-condition on-failure --restart-max-attempts 3 loop
      unmet: { tasks: loop, stopped: true }
      diagnosis: unit-missing
    - actions:
        - docker service create -d --name loop demo/web:2.0-crash
        - docker service update -d --restart-delay 2s --restart-condition always --restart-max-attempts 3 loop
      unmet: { tasks: loop, stopped: true }
    - actions:
        - docker service create -d --name loop demo/web:2.0-crash
        - docker service update -d --restart-delay 2s --restart-condition on-failure --restart-max-attempts 0 loop
      unmet: { tasks: loop, stopped: true }
  expects:
    - run: docker service inspect loop | grep -A 3 RestartPolicy
      stdout: '"Delay": 2000000000,'
    - run: docker service ps -q loop | wc -l
      stdout: |
        4
    - run: docker service ls -f name=loop --format '{{.Replicas}}'
      stdout: |
        0/1
    - at: start
      run: docker service create -d --name loop demo/web:2.0-crash >/dev/null; sleep 90; docker service ps -q loop | wc -l
      stdout: |
        5
    - run: docker service logs loop 2>&1
      stdout: 'fatal: cannot go on'

exits-zero:
  alternatives:
    - - docker service create -d --name shell alpine
      - until: { tasks: shell, complete: 2 }
      - docker service update -d --args "tail -f /dev/null" shell
    - - docker service create -d --name shell alpine echo hello
      - until: { tasks: shell, complete: 1 }
      - docker service update -d --image nginx --args "" shell
  nearMisses:
    - actions:
        - docker service create -d --name shell alpine
        - sleep 8
        - docker service update -d --restart-condition none shell
      unmet: { service: shell, stable-for: 10s }
      message:
        en: No shell task is running.
        ko: 실행 중인 shell 태스크가 없어요.
    - actions:
        - docker service create -d --name shell alpine sleep 10000
      unmet: exited
    - actions:
        - docker service create -d --name shell alpine
        - until: { tasks: shell, complete: 1 }
        - docker service scale -d shell=0
      unmet: { service: shell, replicas: '>= 1' }

not-back/clean-exit:
  alternatives:
    - - docker service rm cache
      - docker service create -d --name cache redis
  nearMisses:
    - actions:
        - docker service update --force cache
      unmet: heals
    - actions:
        - docker service update -d --restart-condition none cache
      unmet: heals
    - actions:
        - docker service update -d --restart-condition any --image nginx cache
      unmet: { service: cache, repository: redis }
  expects:
    - at: start
      run: docker service ps --format '{{.CurrentState}}' cache | cut -d' ' -f1 | xargs
      stdout: |
        Complete

not-back/gave-up:
  nearMisses:
    - actions:
        - docker service update --restart-max-attempts 10 cache
      unmet: heals
    - actions:
        - docker service update -d --force cache
      unmet: heals
  expects:
    - at: start
      run: docker service ps --format '{{.CurrentState}}' cache | cut -d' ' -f1 | xargs
      stdout: |
        Failed Failed Failed

not-back/long-delay:
  alternatives:
    - - docker service update -d --restart-delay 10s cache
  nearMisses:
    - actions:
        - docker service update -d --restart-delay 30s cache
      unmet: heals
    - actions:
        - docker service update -d --restart-delay 5 cache
      unmet: up
      diagnosis: unit-missing
  expects:
    - at: start
      run: docker service ps --format '{{.CurrentState}}' cache | cut -d' ' -f1 | xargs
      stdout: |
        Ready Failed

not-back/bad-command:
  alternatives:
    - - docker service update -d --args "" cache
  nearMisses:
    - actions:
        - docker service update -d --force cache
      unmet: up
    - actions:
        - docker service update --args "sleep 10000" cache
      unmet: serves
  expects:
    - at: start
      run: docker service logs --raw cache 2>&1 | grep -om 1 'redis-sever.*'
      stdout: 'redis-sever: not found'
