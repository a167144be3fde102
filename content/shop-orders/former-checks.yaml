# Work that began with an earlier version of a step's checks is graded by these.
move:
  - version: 1
    words:
      database:
        en: '`shop_db` runs on `swarm-worker2`'
        ko: '`shop_db`가 `swarm-worker2`에서 실행 중'
      hidden:
        en: 'No environment variable holds the password'
        ko: '환경 변수에 비밀번호가 없음'
      alone:
        en: 'An update of `shop_db` stops the old database before it starts the new one'
        ko: '`shop_db`를 업데이트할 때 이전 데이터베이스를 먼저 내림'
      reboot:
        en: 'No order is lost in a power cut on `swarm-worker2`'
        ko: '`swarm-worker2`에 정전이 나도 주문 유실 없음'
      office:
        en: 'It sells green tea without the office PC, and the database has a secret password'
        ko: '사무실 PC 없이 녹차를 팔고, 데이터베이스 비밀번호는 시크릿으로 보관'
    checks:
      - { id: database, tasks: shop_db, node: swarm-worker2, running: 1 }
      - id: hidden
        after: office
        all:
          - { service: shop_db, password-in-env: false }
          - { service: shop_web, password-in-env: false }
      - { id: alone, service: shop_db, update-order: stop-first, after: office }
      - id: reboot
        drill:
          expect: Little Teapot
          orders: /api/orders
          before: &deploy
            - title:
                {
                  en: '`stack.yml` deploys from a new shell and its services start',
                  ko: 새 셸에서 `stack.yml`을 배포하면 모든 서비스가 시작돼요,
                }
              run: docker stack deploy --quiet --detach=false --prune -c shop/stack.yml shop >/dev/null
          events:
            - title: { en: '`swarm-worker2` loses power', ko: '`swarm-worker2`의 전원이 꺼져요' }
              power: off
              host: swarm-worker2
              wait: 30s
            - title: { en: '`swarm-worker2` starts again', ko: '`swarm-worker2`의 전원이 다시 켜져요' }
              power: on
              host: swarm-worker2
              wait: 30s
      - id: office
        drill:
          expect: Green tea
          orders: /api/orders
          noticed: 0
          before: *deploy
          events:
            - title: { en: '`office` loses power', ko: '`office`의 전원이 꺼져요' }
              power: off
              host: office
              wait: 10s
            - title: { en: The database turns away a wrong password, ko: 데이터베이스가 틀린 비밀번호를 거부해요 }
              run: |
                export DOCKER_HOST=ssh://$(docker service ps -f desired-state=running --format '{{.Node}}' shop_db)
                docker exec -e PGPASSWORD=a-wrong-guess $(docker ps -qf name=shop_db) psql -h db -U postgres -c 'SELECT 1' 2>&1 | grep -q 'authentication failed'
            - title: { en: Its password is kept in a secret, ko: 비밀번호가 시크릿에 들어 있어요 }
              run: docker service inspect shop_db | grep -q SecretName
