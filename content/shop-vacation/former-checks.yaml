# Work that began with an earlier version of a step's checks is graded by these.
prepare:
  - version: 1
    words:
      limits:
        en: '`shop_web` and `shop_pay` have memory limits of between 64 MB and 1 GB'
        ko: '`shop_web`과 `shop_pay`의 메모리 제한이 64MB 이상, 1GB 이하'
      restarts:
        en: 'A task that is killed at its limit gets replaced, every time'
        ko: '제한에 닿아 종료된 태스크가 매번 교체됨'
      manager:
        en: '`swarm-manager` dies, a release still goes out, and at most 25 customers notice'
        ko: '`swarm-manager`가 죽어도 배포할 수 있고, 오류를 겪는 고객은 25명 이하'
      patch:
        en: '`swarm-worker1` is patched, no customer notices, and the small servers get no tasks'
        ko: '`swarm-worker1`을 패치하는 동안 오류를 겪는 고객이 없고, 작은 서버에 태스크가 가지 않음'
    checks:
      - id: limits
        after: patch
        all:
          - { service: shop_web, limit-memory: '>= 64M' }
          - { service: shop_web, limit-memory: <= 1G }
          - { service: shop_pay, limit-memory: '>= 64M' }
          - { service: shop_pay, limit-memory: <= 1G }
      - id: restarts
        after: patch
        all:
          - never: { service: shop_web, restart-condition: none }
          - never: { service: shop_pay, restart-condition: none }
          - never: { service: shop_web, restart-max-attempts: '> 0', restart-window: 0s }
          - never: { service: shop_pay, restart-max-attempts: '> 0', restart-window: 0s }
          - never: { service: shop_web, restart-window-per-attempt: '> 1h' }
          - never: { service: shop_pay, restart-window-per-attempt: '> 1h' }
      - id: manager
        drill:
          expect: Little Teapot
          orders: /api/orders
          noticed: 25
          before: &deploy
            - title:
                {
                  en: '`stack.yml` deploys from a new shell and its services start',
                  ko: 새 셸에서 `stack.yml`을 배포하면 모든 서비스가 시작돼요,
                }
              run: docker stack deploy --quiet --detach=false --prune -c shop/stack.yml shop >/dev/null
          events:
            - title: { en: '`swarm-manager` loses power', ko: '`swarm-manager`의 전원이 꺼져요' }
              power: off
              host: swarm-manager
              wait: 40s
            - title: { en: Version 1.1 goes out, ko: 1.1 버전을 배포해요 }
              run: docker service update --quiet --force --image demo/shop:1.1 shop_web
              timeout: 10m
            - title: { en: Every task runs 1.1, ko: 모든 태스크가 1.1 버전이에요 }
              run: test "$(docker service ps -f desired-state=running --format '{{.Image}}' shop_web | sort -u)" = demo/shop:1.1
            - title: { en: Customers get version 1.1, ko: 고객에게 1.1 버전이 보여요 }
              run: |
                served=$(for n in 1 2 3; do curl -s -m 3 192.168.99.10$n; done | grep -o 'Little Teapot [0-9.]*' | sort -u | xargs)
                echo "$served"
                test "$served" = 'Little Teapot 1.1'
              within: 30s
      - id: patch
        drill:
          diagram: replicas
          expect: Little Teapot
          orders: /api/orders
          noticed: 0
          before: *deploy
          events:
            - title: { en: '`swarm-worker1` is drained', ko: '`swarm-worker1`을 드레인해요' }
              run: docker node update --availability drain swarm-worker1
              wait: 20s
            - title: { en: '`swarm-worker1` loses power', ko: '`swarm-worker1`의 전원이 꺼져요' }
              power: off
              host: swarm-worker1
              wait: 10s
            - title:
                { en: The two small servers run no part of the shop, ko: 작은 서버 두 대에는 쇼핑몰의 태스크가 없어요 }
              run: "! docker stack ps -f desired-state=running --format '{{.Name}} → {{.Node}}' shop | grep 'manager[23]'"
