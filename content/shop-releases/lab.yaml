# yaml-language-server: $schema=../../public/schemas/lesson.json
number: 31
minutes: 15
project: { folder: /root/shop }
hosts: [swarm-manager, swarm-worker1, swarm-worker2, { name: office, address: 192.168.99.107 }]
swarm: [swarm-manager, swarm-worker1, swarm-worker2]
setup:
  - host: office
    run: docker run -d --name orders --restart always -p 5432:5432 -e POSTGRES_HOST_AUTH_METHOD=trust postgres:16
  - docker service create --name shop --replicas 3 -p 80:80 -e DB_HOST=192.168.99.107 demo/shop:1.0
  - sleep 10
  - visitors: 80

beforeDrills:
  - title: { en: The shop is deployed, ko: 쇼핑몰이 배포돼 있어요 }
    run: docker service ls --format '{{.Name}}' | grep -qxE 'shop|shop_web'
    unmet:
      en: "There's no service `shop_web` yet. Deploy `shop/stack.yml` as the stack `shop`, and read what Docker says if it refuses."
      ko: '아직 `shop_web` 서비스가 없어요. `shop/stack.yml`을 `shop` 스택으로 배포하고, 거부되면 오류 메시지를 읽어 보세요.'
  - title: { en: The shop that you've deployed is open, ko: 배포해 둔 쇼핑몰이 열려 있어요 }
    run: for n in 1 2 3; do curl -s -m 3 192.168.99.10$n; done | grep -q 'Little Teapot'
    within: 2m
    unmet:
      {
        en: "The shop that you've deployed isn't open. See why with `docker stack ps --no-trunc shop`.",
        ko: '배포해 둔 쇼핑몰이 열려 있지 않아요. `docker stack ps --no-trunc shop`으로 이유를 확인하세요.',
      }
  - title: { en: The test deploys `stack.yml`, ko: 테스트가 `stack.yml`을 배포해요 }
    run: docker stack deploy --quiet --detach=false --prune -c shop/stack.yml shop >/dev/null
    deploys: true
    unmet: { en: "The test couldn't deploy `stack.yml`: {output}", ko: '`stack.yml`을 배포하지 못했어요: {output}' }
  - title: { en: 'The old service `shop` has been removed', ko: '기존 서비스 `shop`이 삭제됐어요' }
    run: '! docker service inspect shop >/dev/null 2>&1'
    unmet:
      {
        en: 'The old service `shop` is still there. Remove it, and give its port to the stack.',
        ko: '기존 서비스 `shop`이 아직 남아 있어요. 지우고 그 포트를 스택에 넘기세요.',
      }

steps:
  release:
    own: true
    diagram: architecture
    checks:
      - id: good
        taughtIn: [rolling-updates, health-checks]
        drill:
          expect: Little Teapot
          orders: /api/orders
          noticed: 0
          focus: shop_web
          events:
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
      - id: bad
        taughtIn: [health-checks, failed-updates]
        drill:
          expect: Little Teapot
          orders: /api/orders
          noticed: 0
          focus: shop_web
          events:
            - title: { en: The broken version 2.0 goes out, ko: 고장 난 2.0 버전을 배포해요 }
              run: docker service update --detach --image demo/shop:2.0 shop_web
              wait: 15s
            - title: { en: Swarm notices that it's broken, ko: 스웜이 고장을 알아채요 }
              run: |
                state=$(docker service inspect -f '{{.UpdateStatus.State}}' shop_web)
                echo "update: $state"
                echo "$state" | grep -qE 'rollback|paused'
              within: 5m
              unmet:
                {
                  en: 'Swarm took the broken version for a working one, because no health check of `shop_web` failed.',
                  ko: '`shop_web`의 헬스 체크가 한 번도 실패하지 않아서, 스웜은 고장 난 버전을 정상이라고 판단했어요.',
                }
            - title: { en: Swarm rolls it back by itself, ko: 스웜이 알아서 롤백해요 }
              run: |
                state=$(docker service inspect -f '{{.UpdateStatus.State}}' shop_web)
                echo "update: $state"
                test "$state" = rollback_completed
              within: 3m
              unmet:
                {
                  en: "Swarm noticed the broken version, but didn't finish a rollback ({output}). Check the failure action.",
                  ko: '스웜이 고장은 알아챘지만 롤백을 끝내지 않았어요({output}). 실패 시 동작을 확인하세요.',
                }
      - { id: stack, service: shop_web, stack: shop, taughtIn: [stacks] }
      - keeps: shop-servers/server
    solution:
      - { file: /root/shop/stack.yml, from: solution/stack.yml }
      - docker service rm shop
      - docker stack deploy --detach=false --prune -c shop/stack.yml shop
      - drills: run
