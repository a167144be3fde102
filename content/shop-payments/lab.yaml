# yaml-language-server: $schema=../../public/schemas/lesson.json
number: 33
minutes: 15
project: { folder: /root/shop, continues: shop-orders }
setup:
  # These may be the learner's files, so nothing here waits for them to work.
  - test ! -e shop/prepare-swarm.sh || sh shop/prepare-swarm.sh
  - docker stack deploy -d -c shop/stack.yml shop
  - sleep 30
  - visitors: 80

steps:
  connect:
    own: true
    diagram: networks
    checks:
      - { id: running, service: shop_pay, image: 'demo/pay:1', taughtIn: [stacks] }
      - { id: isolated, service: shop_pay, isolated-from: shop_db, taughtIn: [overlay-networks] }
      - id: closed
        taughtIn: [ingress]
        all:
          - { service: shop_pay, publish: none }
          - { service: shop_db, publish: none }
      - id: replaced
        taughtIn: [service-discovery]
        drill:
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
            - title: { en: '`shop_pay` is given no secret and no mount', ko: '`shop_pay`에는 시크릿도 마운트도 없어요' }
              run: '! docker service inspect -f ''{{json .Spec}}'' shop_pay | grep -qE ''SecretName|"Mounts"'''
      - id: power
        taughtIn: [ingress, service-discovery]
        drill:
          expect: Pay by card
          orders: /api/orders
          noticed: 25
          before: *deploy
          events:
            - title: { en: '`swarm-worker1` loses power', ko: '`swarm-worker1`의 전원이 꺼져요' }
              power: off
              host: swarm-worker1
              wait: 25s
    solution:
      - { file: /root/shop/stack.yml, from: solution/stack.yml }
      - docker stack deploy --detach=false --prune -c shop/stack.yml shop
      - drills: run
