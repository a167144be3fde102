# yaml-language-server: $schema=../../public/schemas/lesson-tests.json
scale-trick:
  alternatives:
    - - docker service update --replicas 2 web
      - docker service update --replicas 6 web
    - - docker service scale -d web=0
      - sleep 5
      - docker service scale -d web=6
    - - docker service scale web=4
      - docker service scale web=6
  nearMisses:
    - actions:
        - docker service scale web=6
      unmet: even
      message:
        en: web is spread unevenly, with 3 tasks on swarm-worker2 and 0 on swarm-worker1.
        ko: web의 태스크가 swarm-worker2에는 3개, swarm-worker1에는 0개라서 고르지 않아요.
    - actions:
        - docker service scale web=1
      unmet: even
      message:
        en: web is set to run 1 task, but it should run 6.
        ko: web의 태스크가 1개로 설정돼 있어요. 6개여야 해요.
    - actions:
        - docker service update --force web
      unmet: web-scaled-fewer
      message:
        en: 'First scale `web` down to fewer than six replicas.'
        ko: '먼저 `web`의 레플리카를 6개보다 적게 줄이세요.'
    - actions:
        - docker service scale web=5
        - docker service scale web=6
      unmet: even
  expects:
    - at: start
      run: docker service ps -f desired-state=running --format '{{.Node}}' web | sort | uniq -c | awk '{print $1, $2}'
      stdout: |
        3 swarm-manager
        3 swarm-worker2
    - run: docker service ps -f desired-state=running --format '{{.Node}}' web | sort | uniq -c | awk '{print $1, $2}'
      stdout: |
        2 swarm-manager
        2 swarm-worker1
        2 swarm-worker2

force:
  alternatives:
    - - docker service update --env-add SPREAD=1 web
    - - docker service update -d --force --update-order start-first web
  nearMisses:
    - actions:
        - docker service scale web=5
        - docker service scale web=6
      unmet: updated
    - actions:
        - docker service scale web=1
        - docker service scale web=6
      unmet: web-below-five
      message:
        en: Fewer than five tasks were running. Press Undo and try again.
        ko: 실행 중인 태스크가 5개 아래로 줄었어요. 실행 취소를 누르고 다시 해 보세요.
    - actions:
        - docker service update web
      unmet: { tasks: web, per-active-node: 1 }
      message:
        en: No web task is running on swarm-worker1.
        ko: swarm-worker1에서 실행 중인 web 태스크가 없어요.
    - actions:
        - docker service update -d --image httpd web
      unmet: { service: web, repository: nginx }
  expects:
    - at: start
      run: docker service ps -q -f desired-state=running web | sort > before; docker service update --force web >/dev/null; docker service ps -q -f desired-state=running web | sort | comm -12 before - | wc -l
      stdout: |
        0

grow-into:
  alternatives:
    - - docker service scale -d web=12
      - host: swarm-worker3
        run: docker swarm join --token {worker-token} 192.168.99.101:2377
      - docker service scale -d web=16
    - - host: swarm-worker3
        run: docker swarm join --token {manager-token} 192.168.99.101:2377
      - docker service update -d --replicas 9 web
  nearMisses:
    - actions:
        - host: swarm-worker3
          run: docker swarm join --token {worker-token} 192.168.99.101:2377
      unmet: { tasks: web, node: swarm-worker3, running: '>= 2' }
      message:
        en: No web task is running on swarm-worker3.
        ko: swarm-worker3에서 실행 중인 web 태스크가 없어요.
    - actions:
        - host: swarm-worker3
          run: docker swarm join --token {worker-token} 192.168.99.101:2377
        - docker service update --force web
      unmet: { tasks: web, kept: true }
      message:
        en: That replaced the running web tasks. Press Undo and try again.
        ko: web의 기존 태스크가 교체됐어요. 실행 취소를 누르고 다시 해 보세요.

shrink:
  alternatives:
    - - docker service update --replicas 4 web
    - - docker service scale -d web=6
      - sleep 5
      - docker service scale -d web=4
  nearMisses:
    - actions:
        - docker service scale web=5
      unmet: { service: web, running: 4 }
      message:
        en: web is set to run 5 tasks, but it should run 4.
        ko: web의 태스크가 5개로 설정돼 있어요. 4개여야 해요.
    - actions:
        - docker node update --availability drain swarm-worker3
        - docker service scale web=3
      unmet: { service: web, running: 4 }
      message:
        en: web is set to run 3 tasks, but it should run 4.
        ko: web의 태스크가 3개로 설정돼 있어요. 4개여야 해요.
  expects:
    - run: docker service ps -f desired-state=running --format '{{.Node}}' web | sort | uniq -c | awk '{print $1}' | tr -d '\n'
      stdout: '1111'

two-services:
  alternatives:
    - - docker service scale web=8
      - docker service scale web=4
      - docker service scale reports=3
      - docker service scale reports=4
  nearMisses:
    - actions:
        - docker service update --force web
        - docker service update --force reports
      unmet: web-whole
    - actions:
        - docker service scale web=5 reports=5
        - docker service scale web=4 reports=4
      unmet: licensed
    - actions:
        - docker service scale reports=1
        - docker service scale reports=4
      unmet: enough
    - actions:
        - docker service scale web=5
        - docker service update --force reports
      unmet: web-even
    - actions:
        - docker node update --availability drain swarm-worker2
      unmet: { swarm: { active-workers: [swarm-worker1, swarm-worker2, swarm-worker3] } }
    - actions:
        - { power: off, host: swarm-worker2 }
        - until: { node: swarm-worker2, status: down }
        - sleep 20
      unmet: { swarm: { ready: 4 } }
