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

slower:
  alternatives:
    - - docker service update --restart-delay 15000ms web
      - host: swarm-worker1
        run: docker kill $(docker ps -q -f name=web)
    - - docker service update -d --restart-delay 0m15s web
      - until: { service: web, running: 3 }
      - host: swarm-worker2
        run: docker rm -f $(docker ps -q -f name=web)
  nearMisses:
    - actions:
        - docker service update --restart-delay 15 web
        - docker rm -f $(docker ps -q -f name=web)
      unmet: { service: web, restart-delay: 15s }
      message:
        en: web's restart delay is 5s, but it should be 15s.
        ko: web의 재시작 간격은 지금 5s예요. 15s여야 해요.
      diagnosis: unit-missing
    - actions:
        - docker service update --restart-delay 15s web
      unmet: new-task-web
      message:
        en: Once the delay is set, remove a container and wait for its replacement.
        ko: 간격을 바꾼 다음 컨테이너를 하나 지우고 기다리세요.
    - actions:
        - docker rm -f $(docker ps -q -f name=web)
        - sleep 8
        - docker service update --restart-delay 15s web
      unmet: new-task-web
  expects:
    - at: start
      run: docker service update --restart-delay 15 web
      stderr: 'invalid argument "15" for "--restart-delay" flag: time: missing unit in duration "15"'
      exit: 125
    - at: start
      run: docker service update --restart-delay 15s web >/dev/null; docker service ps --format '{{.DesiredState}} {{.CurrentState}}' web
      stdout: Shutdown Shutdown
    - at: start
      run: docker service update --restart-delay 15s web >/dev/null; docker rm -f $(docker ps -q -f name=web) >/dev/null; sleep 12; docker service ls --format '{{.Replicas}}'; sleep 5; docker service ls --format '{{.Replicas}}'
      stdout: |
        2/3
        3/3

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
  expects:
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

on-your-own:
  alternatives:
    - - docker service update --restart-delay 20s flaky
    - - docker service rm flaky
      - docker service create -d --name flaky --restart-delay 20s demo/web:2.0-crash
  nearMisses:
    - actions:
        - docker service update -d --update-delay 20s flaky
      unmet: { service: flaky, restart-delay: 20s }
    - actions:
        - docker service update -d --restart-delay 20 flaky
      unmet: { service: flaky, restart-delay: 20s }
      diagnosis: unit-missing
    - actions:
        - docker service update -d --restart-delay 20s --restart-condition none flaky
      unmet: keeps-trying
    - actions:
        - docker service update -d --restart-delay 20s --restart-max-attempts 3 flaky
      unmet: keeps-trying
