# yaml-language-server: $schema=../../public/schemas/lesson-tests.json
too-early:
  alternatives:
    - - docker service create -d --name slow -p 8081:80 demo/slow:1
    - - docker service create -d --name slow --replicas 3 --publish published=8081,target=80,mode=ingress demo/slow:1
  nearMisses:
    - actions:
        - docker service create -d --name slow -p 8080:80 demo/slow:1
        - sleep 15
      unmet: { requests: slow, refused: true }
      message:
        en: No request has been refused yet while all the slow tasks were running.
        ko: slow의 태스크가 모두 실행 중일 때 거부된 요청이 아직 없어요.
    - actions:
        - docker service create -d --name slow demo/slow:1
        - sleep 3
        - curl -sS localhost:8081
      unmet: { requests: slow, refused: true }
    - actions:
        - docker service create -d --name slow -p 8081:81 demo/slow:1
      unmet: { service: slow, publish: 8081:80 }
  expects:
    - at: start
      run: docker service create -d --name slow -p 8081:80 demo/slow:1 >/dev/null; sleep 4; docker service ls --format '{{.Replicas}}'; curl -sS localhost:8081; sleep 8; curl -sS localhost:8081
      stdout: |
        1/1
        ready
      stderr: Failed to connect to localhost port 8081

add-check:
  alternatives:
    - - docker service update -d --health-cmd 'wget -qO- http://localhost/ || exit 1' --health-interval 2s --health-retries 10 slow
    - - docker service rm slow
      - docker service create -d --name slow --health-cmd 'wget -qO- http://localhost/ || exit 1' --health-interval 2s --health-start-period 20s demo/slow:1
  nearMisses:
    - actions:
        - docker service update -d --health-cmd 'wget -qO- http://localhost/ || exit 1' --health-interval 2s slow
      unmet: { service: slow, running: all }
      message:
        en: No slow task is running.
        ko: 실행 중인 slow 태스크가 없어요.
    # The container is healthy at once, while the server is still starting.
    - actions:
        - docker service update --health-cmd true --health-interval 1s slow
      unmet: { service: slow, health-check: true }
      message:
        en: slow has no working health check that tests its server yet.
        ko: slow의 서버가 응답하는지 확인하는 헬스 체크가 아직 없어요.
    - actions:
        - docker service update --no-healthcheck slow
      unmet: { tasks: slow, healthy: 1 }
      message:
        en: No slow task is healthy yet.
        ko: 헬스 체크를 통과한 slow 태스크가 아직 없어요.
  expects:
    - at: start
      run: docker service update --health-cmd 'wget -qO- http://localhost/ || exit 1' --health-interval 2s --health-start-period 15s slow -d >/dev/null; sleep 8; docker service ps -f desired-state=running --format '{{.CurrentState}}' slow | cut -d' ' -f1; sleep 10; docker service ps -f desired-state=running --format '{{.CurrentState}}' slow | cut -d' ' -f1
      stdout: |
        Starting
        Running
    - host: '@slow'
      run: docker ps --format '{{.Status}}'
      stdout: |
        (healthy)

safe-release:
  alternatives:
    - - docker service update -d --update-order start-first --update-failure-action rollback --image demo/web:2.0-sick web
    - - docker service update -d --update-order start-first --update-failure-action rollback --update-monitor 1s --update-parallelism 2 web
      - docker service update --image demo/web:2.0-sick web -d
  nearMisses:
    - actions:
        - docker service update --image demo/web:2.0-sick web
      unmet: automatic-rollback
      message:
        en: 'No release has undone itself yet. If one has paused, roll it back before you change anything else.'
        ko: '아직 스스로 되돌아간 배포가 없어요. 배포가 멈췄다면 다른 설정을 바꾸기 전에 먼저 롤백하세요.'
    - actions:
        - docker service update -q --no-healthcheck --update-order start-first --update-failure-action rollback web
        - docker service update --image demo/web:2.0-sick web
      unmet: { service: web, image: demo/web:1.0 }
      message:
        en: web still runs demo/web:2.0-sick, not demo/web:1.0.
        ko: web의 이미지가 아직 demo/web:1.0이 아니라 demo/web:2.0-sick이에요.
    - actions:
        - docker service update -d --update-order start-first --update-failure-action rollback web
        - docker service update -d --image demo/web:2.1-sick web
      unmet: released
    - actions:
        - docker service update --update-failure-action rollback --image demo/web:2.0-sick web
      unmet: order
  expects:
    - at: start
      run: docker service update -q --update-order start-first --update-failure-action rollback web; docker service update --image demo/web:2.0-sick web
      stdout: 'rollback: update rolled back due to failure or early termination of task '
    - at: start
      run: docker service update -q --update-order start-first --update-failure-action rollback web; for i in $(seq 50); do curl -s -m 2 localhost:8080 || echo none; sleep 0.4; done >/tmp/answers & sleep 6; docker service update --image demo/web:2.0-sick web >/dev/null; wait; cut -d' ' -f1,2 /tmp/answers | sort -u
      stdout: |
        web
        web 1.0

falls-ill:
  alternatives:
    - - host: '@web'
        run: docker exec $(docker ps -q -f name=web) sh -c 'echo > /tmp/sick'
    - - docker service scale -d web=3
      - until: { service: web, running: 3 }
      - host: swarm-worker2
        run: docker exec $(docker ps -q -f name=web) touch /tmp/sick
      - until: { tasks: web, unhealthy: 1 }
      - docker service scale -d web=2
  nearMisses:
    - actions:
        - host: '@web'
          run: docker rm -f $(docker ps -q -f name=web)
      unmet: { tasks: web, unhealthy: 1 }
      message:
        en: No unhealthy web task has been replaced yet.
        ko: 헬스 체크에 실패해서 교체된 web 태스크가 아직 없어요.
    - actions:
        - host: '@web'
          run: docker exec $(docker ps -q -f name=web) touch /tmp/ill
      unmet: { tasks: web, unhealthy: 1 }
  expects:
    - run: docker service ps --format '{{.Image}} {{.CurrentState}}{{.Error}}' web | grep -c '1.0 Complete .* ago$'
      stdout: |
        1
    - at: start
      host: '@web'
      run: c=$(docker ps -q -f name=web); docker exec $c touch /tmp/sick; sleep 7; docker inspect -f '{{.State.Health.Status}} {{.State.ExitCode}}' $c
      stdout: |
        unhealthy 0
    - at: start
      run: docker service create -d --name deaf --health-cmd false --health-interval 1s --health-retries 1 alpine sleep 1000 >/dev/null; sleep 20; docker service ps --no-trunc deaf
      stdout: 'non-zero exit (137): dockerexec: unhealthy container'

restless/no-curl:
  alternatives:
    - - docker service update -d --health-cmd 'wget -q -O /dev/null http://127.0.0.1:80/health' shop
  nearMisses:
    - actions:
        - docker service update -d --no-healthcheck shop
      unmet: guarded
    - actions:
        - docker service update -d --health-cmd true shop
      unmet: guarded
    - actions:
        - docker service update -d --health-start-period 1m shop
      unmet: { service: shop, running: 2 }
  expects:
    - at: start
      run: for h in swarm-manager swarm-worker1 swarm-worker2; do ssh $h 'docker ps -aq -f name=shop | xargs -r docker inspect'; done | grep -m 1 -o 'curl..not found'
      stdout: 'curl: not found'

restless/impatient:
  alternatives:
    - - docker service update -d --health-interval 5s --health-retries 3 shop
  nearMisses:
    - actions:
        - docker service update -d --image demo/web:1.1 shop
      unmet: { service: shop, repository: demo/shop }
  expects:
    - at: start
      run: for h in swarm-manager swarm-worker1 swarm-worker2; do ssh $h 'docker ps -aq -f name=shop | xargs -r docker inspect'; done | grep -m 1 -o 'Connection refused'
      stdout: 'Connection refused'

restless/really-sick:
  alternatives:
    - - docker service update -d --image demo/shop:1.1 shop
  nearMisses:
    # The check was right, and silencing it lets the broken version reach the customers.
    - actions:
        - docker service update -d --no-healthcheck shop
      unmet: guarded
    - actions:
        - docker service update -d --health-cmd 'wget -qO- http://localhost/health || true' shop
      unmet: guarded
  expects:
    - at: start
      run: for h in swarm-manager swarm-worker1 swarm-worker2; do ssh $h 'docker ps -aq -f name=shop | xargs -r docker inspect'; done | grep -m 1 -o '500 Internal Server Error'
      stdout: '500 Internal Server Error'
