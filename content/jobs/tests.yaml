# yaml-language-server: $schema=../../public/schemas/lesson-tests.json
once:
  alternatives:
    - - docker service create -d --name migrate --mode replicated-job --replicas 1 alpine true
    - - docker service create --mode=replicated-job --name=migrate --restart-max-attempts 2 alpine echo migrating
  nearMisses:
    - actions:
        - docker service create -d --name migrate alpine sh -c 'echo migrating; sleep 2'
      unmet: { service: migrate, mode: replicated-job }
      message:
        en: migrate is in replicated mode, but it should be replicated-job.
        ko: migrate는 replicated 모드예요. replicated-job 모드여야 해요.
    - actions:
        - docker service create -d --name migrate --mode replicated-job alpine false
      unmet: { service: migrate, completed: 1 }
      message:
        en: No migrate task has completed yet.
        ko: 완료된 migrate 태스크가 아직 없어요.
  expects:
    - run: docker service ls --format '{{.Mode}} {{.Replicas}}'
      stdout: |
        replicated job 0/1 (1/1 completed)
    - run: docker service ps --format '{{.DesiredState}} {{.CurrentState}}' migrate
      stdout: 'Complete Complete '
    - run: docker service logs migrate
      stdout: |
        | migrating

batch:
  alternatives:
    - - docker service create -d --name batch --mode replicated-job --replicas 5 --max-concurrent 1 alpine sleep 1
    - - docker service create -d --max-concurrent=2 --replicas=5 --mode=replicated-job --name=batch alpine true
  nearMisses:
    - actions:
        - docker service create -d --name batch --mode replicated-job --replicas 5 alpine sleep 3
      unmet: more-than-two
      message:
        en: 'Create batch with a limit of two. If more have already run at once, remove it first.'
        ko: '동시 실행을 2개로 제한해서 batch를 만드세요. 이미 더 많이 실행됐다면 먼저 지우세요.'
    - actions:
        - docker service create -d --name batch --mode replicated-job --replicas 2 alpine sleep 3
      unmet: { service: batch, completed: 5 }
      message:
        en: 2 of 5 batch tasks have completed.
        ko: batch의 태스크 5개 중 2개가 완료됐어요.
    - actions:
        - docker service create -d --name batch --mode replicated-job --replicas 6 --max-concurrent 2 alpine sleep 3
      unmet: { service: batch, replicas: 5 }
  expects:
    - run: docker service ls -f name=batch --format '{{.Replicas}}'
      stdout: |
        0/2 (5/5 completed)

per-node:
  alternatives:
    - - docker service create -d --mode=global-job --name=sweep alpine true
    - - docker service create -d --name sweep --mode global-job --constraint node.platform.os==linux alpine true
  nearMisses:
    - actions:
        - docker service create -d --name sweep --mode replicated-job --replicas 3 alpine hostname
      unmet: { service: sweep, mode: global-job }
      message:
        en: sweep is in replicated-job mode, but it should be global-job.
        ko: sweep은 replicated-job 모드예요. global-job 모드여야 해요.
    - actions:
        - docker node update --availability drain swarm-worker2
        - docker service create -d --name sweep --mode global-job alpine hostname
      unmet: { service: sweep, completed: 3 }
      message:
        en: 2 of 3 sweep tasks have completed.
        ko: sweep의 태스크 3개 중 2개가 완료됐어요.
  expects:
    - run: docker service ps --format '{{.Node}} {{.DesiredState}}' sweep | sort
      stdout: |
        swarm-manager Complete
        swarm-worker1 Complete
        swarm-worker2 Complete

again:
  alternatives:
    - - docker service update -d --force migrate
    - - docker service update --force --env-add ROUND=2 migrate
  nearMisses:
    - actions:
        - docker service rm migrate
        - docker service create --name migrate --mode replicated-job alpine true
      unmet: { service: migrate, reruns: '>= 1' }
      message:
        en: migrate hasn't been rerun yet.
        ko: migrate를 아직 다시 실행하지 않았어요.
    - actions:
        - docker service rollback migrate
      unmet: { service: migrate, reruns: '>= 1' }
      message:
        en: migrate hasn't been rerun yet.
        ko: migrate를 아직 다시 실행하지 않았어요.
    - actions:
        - docker service update -d --image nginx migrate
      unmet: { service: migrate, repository: alpine }
  expects:
    - run: docker service ls -f name=migrate --format '{{.Replicas}}'
      stdout: |
        0/1 (1/1 completed)
    - run: docker service logs migrate | grep -c migrating
      stdout: |
        2
    - run: docker service create --name other --mode replicated-job --update-delay 5s alpine true
      stderr: |
        update and rollback configuration is not supported for jobs
      exit: 1

on-your-own:
  alternatives:
    - - docker service create --name load --mode replicated-job --replicas 4 alpine sleep 2
      - docker service rm load
      - docker service create --name load --mode replicated-job --replicas 4 --max-concurrent 1 alpine sleep 2
  nearMisses:
    - actions:
        - docker service create --name load --mode replicated-job --replicas 4 --max-concurrent 1 alpine
      unmet: loader
    - actions:
        - docker service create -d --name load --restart-delay 1s alpine sleep 2
      unmet: { service: load, mode: replicated-job }
    - actions:
        - docker service create --name load --mode replicated-job --replicas 4 alpine sleep 2
      unmet: more-than-one
    - actions:
        - docker service create -d --name load --mode replicated-job --replicas 5 --max-concurrent 1 alpine sleep 2
      unmet: { service: load, replicas: 4 }
