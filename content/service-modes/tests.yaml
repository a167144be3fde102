# yaml-language-server: $schema=../../public/schemas/lesson-tests.json
replicated:
  alternatives:
    - - docker service create -d --name myweb --mode replicated --replicas=2 nginx
    - - docker service create --name myweb -p 80:80 nginx
      - docker service update -d --replicas 2 myweb
  nearMisses:
    - actions:
        - docker service create --name myweb -p 80:80 nginx
      unmet: { service: myweb, running: 2 }
      message:
        en: myweb is set to run 1 task, but it should run 2.
        ko: myweb의 태스크가 1개로 설정돼 있어요. 2개여야 해요.
    - actions:
        - docker service create --name myweb --mode global -p 80:80 nginx
      unmet: { service: myweb, mode: replicated }
      message:
        en: myweb is in global mode, but it should be replicated.
        ko: myweb은 global 모드예요. replicated 모드여야 해요.
    - actions:
        - docker service create --name web --replicas 2 -p 80:80 nginx
      unmet: { service: myweb, running: 2 }
      message:
        en: There's no service named myweb.
        ko: myweb 서비스가 없어요.
  expects:
    - run: docker service create -d --name plain nginx && docker service inspect -f '{{.Spec.Mode.Replicated.Replicas}}' plain
      stdout: |

        1

scale-up:
  alternatives:
    - - docker service update --replicas 4 myweb
    - - docker service scale -d myweb=4
  nearMisses:
    - actions:
        - docker service scale myweb=3
      unmet: { service: myweb, running: 4 }
      message:
        en: myweb is set to run 3 tasks, but it should run 4.
        ko: myweb의 태스크가 3개로 설정돼 있어요. 4개여야 해요.
    - actions:
        - docker service scael myweb=4
      unmet: { service: myweb, running: 4 }
      diagnosis: command-misspelt
  expects:
    - at: start
      run: docker service scael myweb=4
      stderr: 'docker: unknown command: docker service scael'
      exit: 1
    - at: start
      run: docker service scale myweb=4
      stdout: |
        myweb scaled to 4
    - run: docker service ps -f desired-state=running --format '{{.Node}}' myweb | sort | uniq -c | sort -rn | awk '{print $1}'
      stdout: |
        2
        1
        1

to-zero:
  alternatives:
    - - docker service update --replicas 0 myweb
      - docker service update --replicas 2 myweb
    - - docker service scale -d myweb=0
      - sleep 5
      - docker service scale -d myweb=2
  nearMisses:
    - actions:
        - docker service scale myweb=2
      unmet: myweb-no-tasks
      message:
        en: 'First scale `myweb` to 0, and wait for its tasks to stop.'
        ko: '먼저 `myweb`의 레플리카를 0개로 줄이고 태스크가 끝날 때까지 기다리세요.'
    - actions:
        - docker service rm myweb
        - docker service create --name myweb --replicas 2 -p 80:80 nginx
      unmet: myweb-no-tasks
      message:
        en: 'First scale `myweb` to 0, and wait for its tasks to stop.'
        ko: '먼저 `myweb`의 레플리카를 0개로 줄이고 태스크가 끝날 때까지 기다리세요.'
    - actions:
        - docker service scale myweb=0
      unmet: { service: myweb, running: 2 }
      message:
        en: myweb is set to run 0 tasks, but it should run 2.
        ko: myweb의 태스크가 0개로 설정돼 있어요. 2개여야 해요.
  expects:
    - at: start
      run: docker service scale -d myweb=0; docker service ls
      stdout: 4/0
    - run: docker service stop myweb
      stderr: unknown command
      exit: 1

global:
  alternatives:
    - - docker service create -d --mode=global --name global_web nginx:latest
    - - docker service create -d --name global_web --mode global --constraint node.platform.os==linux nginx
  nearMisses:
    - actions:
        - docker service create --name global_web --replicas 3 nginx
      unmet: { service: global_web, mode: global }
      message:
        en: global_web is in replicated mode, but it should be global.
        ko: global_web은 replicated 모드예요. global 모드여야 해요.
    - actions:
        - docker service create --name global_web --mode global --constraint node.role==worker nginx
      unmet: { service: global_web, running: 3 }
      message:
        en: global_web is set to run 2 tasks, but it should run 3.
        ko: global_web의 태스크가 2개로 설정돼 있어요. 3개여야 해요.
    - actions:
        - docker service scale global_web=3
      unmet: { service: global_web, mode: global }
  expects:
    - run: docker service scale global_web=5
      stderr: |
        global_web: scale can only be used with replicated or replicated-job mode
      exit: 1
    - run: docker service create --name other --mode global --replicas 2 nginx
      stderr: |
        replicas can only be used with replicated or replicated-job mode
      exit: 1

new-node:
  alternatives:
    - - host: swarm-worker3
        run: docker swarm join --token {manager-token} 192.168.99.101:2377
  nearMisses:
    - actions:
        - docker service scale myweb=5
      unmet: new-node-works
      message:
        en: Join swarm-worker3 as a worker, and give it a few seconds.
        ko: swarm-worker3을 워커로 참가시키고 몇 초 기다리세요.
    - actions:
        - host: swarm-worker3
          run: docker swarm join --token {worker-token} 192.168.99.101:2377
        - docker service update --force myweb
      unmet: hands-off
      message:
        en: That replaced the running myweb tasks. Press Undo and try again.
        ko: myweb의 기존 태스크가 교체됐어요. 실행 취소를 누르고 다시 해 보세요.
    - actions:
        - host: swarm-worker3
          run: docker swarm join-token worker
      unmet: new-node-works
      diagnosis: no-swarm
  expects:
    - run: docker swarm join-token worker
      stdout: '    docker swarm join --token SWMTKN-1-'
    - run: docker service ls --format '{{.Name}} {{.Replicas}}'
      stdout: |
        global_web 4/4
        myweb 2/2

switch-mode:
  alternatives:
    - - docker service rm myweb
      - docker service create -d --name myweb --mode global --publish published=80,target=80,mode=host nginx
    - - docker service rm myweb global_web
      - docker service create -d --name myweb --mode global -p 80:80 nginx
  nearMisses:
    - actions:
        - docker service update --mode global myweb
      unmet: { service: myweb, mode: global }
      diagnosis: mode-is-fixed
    - actions:
        - docker service scale myweb=4
      unmet: { service: myweb, mode: global }
      message:
        en: myweb is in replicated mode, but it should be global.
        ko: myweb은 replicated 모드예요. global 모드여야 해요.
    - actions:
        - docker service rm myweb && docker service create --name myweb --mode global -p 8080:80 nginx
      unmet: { service: myweb, reachable-on: 80 }
    - actions:
        - docker service create --name myweb --mode global nginx
      unmet: { service: myweb, mode: global }
      diagnosis: name-taken
    - actions:
        - docker service rm myweb
        - docker service create -d --name myweb --mode global nginx
      unmet: { service: myweb, reachable-on: 80 }
    - actions:
        - docker service rm myweb
        - docker service create -d --name myweb --mode global -p 80:8080 nginx
      unmet: { service: myweb, reachable-on: 80 }
  expects:
    - at: start
      run: docker service update --mode global myweb
      stderr: |
        unknown flag: --mode
      exit: 125
    - run: docker service create -d --name myweb nginx
      stderr: name conflicts with an existing object
      exit: 1

three-owners/right-today:
  alternatives:
    - - docker service rm agent
      - docker service create -d --mode=global --env WARN_AT=90 --name agent nginx:latest
  nearMisses:
    - actions:
        - docker service scale agent=5
      unmet: suited
    - actions:
        - docker service rm agent && docker service create --name agent -e WARN_AT=90 --mode global --constraint node.role==worker nginx
      unmet: suited
    - actions:
        - docker service rm agent && docker service create --name agent --mode global nginx
      unmet: settings
  expects:
    - at: start
      run: docker service ls -f name=agent --format '{{.Mode}} {{.Replicas}}'
      stdout: replicated 4/4
    - at: start
      run: docker service inspect --pretty agent | grep Env
      stdout: WARN_AT=90

three-owners/wrong-count:
  alternatives:
    - - docker service rm api
      - docker service create -d --name api -p 8080:80 nginx
      - docker service scale api=5
  nearMisses:
    - actions:
        - docker service scale api=5
      unmet: suited
    - actions:
        - docker service rm api && docker service create --name api -p 8080:80 nginx
      unmet: suited
    - actions:
        - docker service rm api && docker service create --name api --replicas 5 nginx
      unmet: settings
    - actions:
        - docker service rm api && docker service create --name api -p 8080:80 --replicas 5 redis
      unmet: settings

three-owners/global-mailer:
  nearMisses:
    - actions:
        - docker service scale mailer=1
      unmet: suited
    - actions:
        - docker service rm mailer
      unmet: suited
    - actions:
        - docker service rm mailer && docker service create --name mailer -e SEND_AT=7 --replicas 2 nginx
      unmet: suited
    - actions:
        - docker service rm mailer && docker service create --name mailer nginx
      unmet: settings
