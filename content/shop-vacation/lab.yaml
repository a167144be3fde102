# yaml-language-server: $schema=../../public/schemas/lesson.json
number: 34
minutes: 15
project: { folder: /root/shop, continues: shop-payments }
hosts: [swarm-manager, swarm-worker1, swarm-worker2, swarm-manager2, swarm-manager3]
swarm: [swarm-manager, swarm-worker1, swarm-worker2]
setup:
  # These may be the learner's files, so nothing here waits for them to work.
  - test ! -e shop/prepare-swarm.sh || sh shop/prepare-swarm.sh
  - docker stack deploy -d -c shop/stack.yml shop
  - sleep 30
  - visitors: 80

beforeDrills:
  - title: { en: The test deploys `stack.yml`, ko: 테스트가 `stack.yml`을 배포해요 }
    run: docker stack deploy --quiet --detach=false --prune -c shop/stack.yml shop >/dev/null
    deploys: true
    unmet: { en: "The test couldn't deploy `stack.yml`: {output}", ko: '`stack.yml`을 배포하지 못했어요: {output}' }
  - title: { en: The stack runs `db`, ko: 스택에서 `db` 서비스가 실행 중이에요 }
    run: docker service ps -q -f desired-state=running shop_db 2>/dev/null | grep -q .
    quiet: true
    unmet:
      { en: "`stack.yml` doesn't run a service `db` yet.", ko: '`stack.yml`에서 실행하는 `db` 서비스가 아직 없어요.' }
  - title: { en: The stack runs `pay`, ko: 스택에서 `pay` 서비스가 실행 중이에요 }
    run: docker service ps -q -f desired-state=running shop_pay 2>/dev/null | grep -q .
    quiet: true
    unmet:
      { en: "`stack.yml` doesn't run a service `pay` yet.", ko: '`stack.yml`에서 실행하는 `pay` 서비스가 아직 없어요.' }

steps:
  prepare:
    own: true
    diagram: architecture
    checks:
      - id: manager
        taughtIn: [quorum]
        drill:
          expect: Little Teapot
          orders: /api/orders
          noticed: 25
          best: 0
          focus: shop_web
          events:
            - title: { en: '`swarm-manager` loses power', ko: '`swarm-manager`의 전원이 꺼져요' }
              power: off
              host: swarm-manager
              wait: 40s
            - title: { en: Another manager leads the swarm, ko: 다른 매니저가 스웜을 이끌어요 }
              # An update of a global service would wait forever for a node that isn't yet known to be down.
              run: docker node ls >/dev/null 2>&1 && while docker node ls | grep -qE 'swarm-manager +(Ready|Unknown)'; do sleep 2; done
              unmet:
                {
                  en: 'Without `swarm-manager`, no majority of the managers was left, so nothing could be released.',
                  ko: '`swarm-manager`가 빠지자 매니저의 과반이 남지 않아서 아무것도 배포할 수 없었어요.',
                }
            - title: { en: Version 1.1 goes out, ko: 1.1 버전을 배포해요 }
              run: docker service update --quiet --force --image demo/shop:1.1 shop_web
              deploys: true
              timeout: 10m
              # Traefik may take this long to forget the old tasks, which is a gap rather than a lasting outage.
              wait: 15s
            - title: { en: The owner checks the version, ko: 사장님이 버전을 확인해요 }
              # If nobody answers, the customers' verdict says why.
              run: |
                served=$(for n in 1 2 3; do curl -s -m 3 192.168.99.10$n; done | grep -o 'Little Teapot [0-9.]*' | sort -u | xargs)
                echo "$served"
                test -z "$served" || test "$served" = 'Little Teapot 1.1'
              within: 30s
              unmet:
                {
                  en: 'After the release, customers got {output}. Something other than `shop_web` is serving them.',
                  ko: '배포한 뒤에도 고객에게 {output|이/가} 보였어요. `shop_web`이 아닌 무언가가 응답하고 있어요.',
                }
      - id: patch
        taughtIn: [nodes, placement]
        drill:
          expect: Little Teapot
          orders: /api/orders
          noticed: 0
          focus: shop_web
          events:
            - title: { en: The worker without the database is drained, ko: 데이터베이스가 없는 워커를 드레인해요 }
              run: |
                busy=$(docker service ps -f desired-state=running --format '{{.Node}}' shop_db)
                docker node update --availability drain $(test "$busy" = swarm-worker1 && echo swarm-worker2 || echo swarm-worker1)
              wait: 30s
      - id: leak
        taughtIn: [placement, self-healing]
        drill:
          expect: Little Teapot
          orders: /api/orders
          noticed: 25
          focus: shop_web
          events:
            - { title: { en: '`shop_web` leaks memory', ko: '`shop_web`에서 메모리가 새요' }, leak: shop_web }
            - { title: { en: '`shop_pay` leaks memory', ko: '`shop_pay`에서 메모리가 새요' }, leak: shop_pay }
      - id: restarts
        after: leak
        taughtIn: [self-healing]
        all:
          - never: { service: shop_web, restart-max-attempts: '> 0', restart-window: 0s }
          - never: { service: shop_pay, restart-max-attempts: '> 0', restart-window: 0s }
          - never: { service: shop_web, restart-window-per-attempt: '> 1h' }
          - never: { service: shop_pay, restart-window-per-attempt: '> 1h' }
      - id: small
        taughtIn: [nodes, placement]
        drill:
          expect: Little Teapot
          orders: /api/orders
          focus: shop_web
          events:
            - title: { en: Every task of the stack is replaced, ko: 스택의 태스크를 모두 교체해요 }
              run: for service in $(docker stack services -q shop); do docker service update --detach --force $service; done
              wait: 45s
            - title: { en: The small servers have got none of them, ko: 작은 서버에는 그 태스크가 배치되지 않았어요 }
              run: |
                docker stack ps -f desired-state=running --format '{{.Name}} {{.Node}} {{.Image}}' shop | grep -vE ' (traefik|nginx)' | grep -E '^\S+ swarm-manager[23]' | cut -d' ' -f1 | head -1 | { ! grep .; }
              unmet:
                {
                  en: 'Nothing keeps new tasks off the small servers, so {output} landed on one.',
                  ko: '작은 서버에 새 태스크가 배치되는 것을 막는 설정이 없어서, {output|이/가} 그곳에 배치됐어요.',
                }
      - keeps: shop-servers/server
      - keeps: shop-releases/good
      - keeps: shop-releases/bad
      - keeps: shop-orders/reboot
      - keeps: shop-orders/tea
      - keeps: shop-orders/password
      - keeps: shop-orders/hidden
      - { keeps: shop-orders/variables, since: 3 }
      - keeps: shop-orders/alone
      - keeps: shop-payments/isolated
      - keeps: shop-payments/bare
      - keeps: shop-payments/cards
      - keeps: shop-payments/replaced
      - keeps: shop-payments/closed
    solution:
      - { file: /root/shop/stack.yml, from: solution/stack.yml }
      - {
          host: swarm-manager2,
          run: 'docker swarm join --availability drain --token {manager-token} 192.168.99.101:2377',
        }
      - {
          host: swarm-manager3,
          run: 'docker swarm join --availability drain --token {manager-token} 192.168.99.101:2377',
        }
      - docker stack deploy --detach=false --prune -c shop/stack.yml shop
      - drills: run
