# Work that began with an earlier version of a step's checks is graded by these.
connect:
  - version: 1
    words:
      running:
        en: '`shop_pay` runs `demo/pay:1`'
        ko: '`shop_pay`가 `demo/pay:1` 이미지로 실행 중'
      isolated:
        en: "`shop_pay` can't reach `shop_db` over the network"
        ko: '`shop_pay`에서 `shop_db`에 네트워크로 접근할 수 없음'
      closed:
        en: 'Neither of them publishes a port'
        ko: '두 서비스 모두 공개한 포트가 없음'
      replaced:
        en: 'The shop takes cards, `shop_pay` has no secrets or mounts, and no customer notices its update'
        ko: '`shop_pay`에 시크릿이나 마운트 없이 카드 결제가 되고, 업데이트하는 동안 오류를 겪는 고객 없음'
      power:
        en: 'If `swarm-worker1` dies, at most 25 customers notice and no order is lost'
        ko: '`swarm-worker1`이 죽어도 오류를 겪는 고객은 25명 이하, 주문 유실 없음'
    checks:
      - { id: running, service: shop_pay, image: 'demo/pay:1' }
      - { id: isolated, service: shop_pay, isolated-from: shop_db, after: replaced }
      - id: closed
        after: replaced
        all:
          - { service: shop_pay, publish: none }
          - { service: shop_db, publish: none }
      - id: replaced
        drill:
          diagram: replicas
          expect: Pay by card
          orders: /api/orders
          noticed: 0
          before: &deploy
            - title:
                {
                  en: '`stack.yml` deploys from a new shell and its services start',
                  ko: 새 셸에서 `stack.yml`을 배포하면 모든 서비스가 시작돼요,
                }
              run: docker stack deploy --quiet --detach=false --prune -c shop/stack.yml shop >/dev/null
          events:
            - title: { en: Every task of `shop_pay` is replaced, ko: '`shop_pay`의 태스크를 모두 교체해요' }
              run: docker service update --quiet --force shop_pay
              timeout: 10m
            - title: { en: '`shop_pay` is given no secret and no mount', ko: '`shop_pay`에는 시크릿도 마운트도 없어요' }
              run: '! docker service inspect -f ''{{json .Spec}}'' shop_pay | grep -qE ''SecretName|"Mounts"'''
      - id: power
        drill:
          diagram: replicas
          expect: Pay by card
          orders: /api/orders
          noticed: 25
          before: *deploy
          events:
            - title:
                {
                  en: '`shop_pay` runs on more than one server',
                  ko: '`shop_pay`가 두 대 이상의 서버에서 실행 중이에요',
                }
              run: test $(docker service ps -f desired-state=running --format '{{.Node}}' shop_pay | sort -u | wc -l) -gt 1
            - title: { en: '`swarm-worker1` loses power', ko: '`swarm-worker1`의 전원이 꺼져요' }
              power: off
              host: swarm-worker1
              wait: 25s
