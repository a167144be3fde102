# Work that began with an earlier version of a step's checks is graded by these.
release:
  - version: 1
    words:
      stack:
        en: 'The stack `shop` has a service `web`'
        ko: '`shop` 스택에 `web` 서비스가 있음'
      good:
        en: 'Version 1.1 goes out, and no customer notices'
        ko: '1.1 버전을 배포하는 동안 오류를 겪는 고객 없음'
      bad:
        en: 'Version 2.0 is rolled back automatically, and no customer notices'
        ko: '2.0 버전은 자동으로 롤백되고, 오류를 겪는 고객 없음'
      power:
        en: 'If a server dies, at most 20 customers notice and no order is lost'
        ko: '서버가 죽어도 오류를 겪는 고객은 20명 이하, 주문 유실 없음'
    checks:
      - { id: stack, service: shop_web, stack: shop }
      - id: good
        drill:
          expect: Little Teapot
          orders: /api/orders
          noticed: 0
          before:
            - title: { en: The shop that you've deployed is open, ko: 배포해 둔 쇼핑몰이 열려 있어요 }
              run: for n in 1 2 3; do curl -s -m 3 192.168.99.10$n; done | grep -q 'Little Teapot'
              within: 2m
            - &deploy
              title:
                {
                  en: '`stack.yml` deploys from a new shell and its services start',
                  ko: 새 셸에서 `stack.yml`을 배포하면 모든 서비스가 시작돼요,
                }
              run: docker stack deploy --quiet --detach=false --prune -c shop/stack.yml shop >/dev/null
            - &removed
              title: { en: 'The old service `shop` has been removed', ko: '기존 서비스 `shop`이 삭제됐어요' }
              run: '! docker service inspect shop >/dev/null 2>&1'
          events:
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
      - id: bad
        drill:
          expect: Little Teapot
          orders: /api/orders
          noticed: 0
          before: [*deploy, *removed]
          events:
            - title: { en: The broken version 2.0 goes out, ko: 고장 난 2.0 버전을 배포해요 }
              run: docker service update --detach --image demo/shop:2.0 shop_web
              wait: 15s
            - title: { en: Swarm rolls it back by itself, ko: 스웜이 알아서 롤백해요 }
              run: |
                state=$(docker service inspect -f '{{.UpdateStatus.State}}' shop_web)
                echo "update: $state"
                test "$state" = rollback_completed
              within: 6m
      - id: power
        drill:
          expect: Little Teapot
          orders: /api/orders
          noticed: 20
          before: [*deploy, *removed]
          events:
            - title:
                {
                  en: '`shop_web` runs on more than one server',
                  ko: '`shop_web`이 두 대 이상의 서버에서 실행 중이에요',
                }
              run: test $(docker service ps -f desired-state=running --format '{{.Node}}' shop_web | sort -u | wc -l) -gt 1
            - title: { en: '`swarm-worker1` loses power', ko: '`swarm-worker1`의 전원이 꺼져요' }
              power: off
              host: swarm-worker1
              wait: 25s
