# yaml-language-server: $schema=../../public/schemas/lesson.json
number: 35
minutes: 110
project: { folder: /root/shop, continues: shop-vacation }
hosts: [swarm-manager, swarm-worker1, swarm-worker2, swarm-manager2, swarm-manager3]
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
  proxy:
    own: true
    diagram: architecture
    checks:
      - id: blog
        taughtIn: [front-door]
        drill:
          expect: Little Teapot
          orders: /api/orders
          events:
            # A learner's saved stack may have demo/web as its blog.
            - title: { en: The blog answers at `/blog`, ko: '`/blog`에서 블로그가 응답해요' }
              run: |
                page=$(curl -sL -m 3 127.0.0.1/blog || for n in 2 3; do curl -sL -m 3 192.168.99.10$n/blog; done)
                title=$(echo "$page" | grep -o '<title>[^<]*' | cut -c8-)
                echo "${title:-${page:-nothing}}" | head -1 | cut -c1-60
                echo "$page" | grep -qE 'Tea Notes|^web 1\.'
              within: 30s
              unmet:
                {
                  en: "`/blog` answered {output} instead of the blog. Either no rule of the proxy matches it, or the shop's rule wins.",
                  ko: '`/blog`에서 블로그 대신 {output} 응답이 왔어요. 프록시에 맞는 규칙이 없거나, 쇼핑몰의 규칙이 우선하고 있어요.',
                }
            - title: { en: A reader opens a post, ko: 독자가 글을 열어요 }
              run: for n in 1 2 3; do curl -sL -m 3 192.168.99.10$n/blog/oolong; done | grep -qE 'Tea Notes|^web 1\.'
              unmet:
                en: "`/blog` leads to the blog, but a post such as `/blog/oolong` doesn't."
                ko: '`/blog`는 블로그로 가지만, `/blog/oolong` 같은 글 주소는 그렇지 않아요.'
            - title: { en: A new version of the blog goes out, ko: 블로그의 새 버전을 배포해요 }
              run: |
                blog=$(docker stack services --format '{{.Name}} {{.Image}}' shop | grep -E ' demo/(blog|web)' | cut -d' ' -f1)
                test -n "$blog" && for service in $blog; do docker service update --quiet --image demo/blog:1.1 $service; done
              unmet:
                {
                  en: "No service of the stack runs the blog's image, `demo/blog`.",
                  ko: '스택에 블로그 이미지 `demo/blog`를 실행하는 서비스가 없어요.',
                }
            - title: { en: Readers get the new version, ko: 독자에게 새 버전이 보여요 }
              run: for n in 1 2 3; do curl -sL -m 3 192.168.99.10$n/blog; done | grep -q 'Tea Notes 1\.1'
              within: 1m
              unmet:
                {
                  en: "`/blog` didn't change when the blog did, so the proxy isn't passing those requests to it.",
                  ko: '블로그를 바꿔도 `/blog`가 그대로예요. 프록시가 그 요청을 블로그로 넘기지 않고 있어요.',
                }
      - { id: private, service: shop_web, publish: none, after: blog, taughtIn: [front-door] }
      - keeps: shop-releases/good
      - keeps: shop-releases/bad
      - keeps: shop-payments/cards
      - keeps: shop-payments/isolated
      - keeps: shop-payments/closed
    solution:
      - { file: /root/shop/stack.yml, from: proxy/stack.yml }
      - docker service update -d --publish-rm 80 shop_web
      - docker stack deploy --detach=false --prune -c shop/stack.yml shop
      - drills: run

  alert:
    own: true
    diagram: architecture
    setup:
      - { file: /root/shop/prometheus/prometheus.yml, from: prometheus.yml }
      - { file: /root/shop/prometheus/rules.yml, from: rules.yml }
    checks:
      - id: alert
        taughtIn: [watching]
        drill:
          expect: Little Teapot
          orders: /api/orders
          focus: shop_db
          events:
            - title: { en: Prometheus answers on port 9090, ko: Prometheus가 9090번 포트에서 응답해요 }
              run: curl -fs -m 5 127.0.0.1:9090/api/v1/alerts | grep -q success
              quiet: true
              within: 1m
              unmet:
                { en: "Prometheus doesn't answer on port 9090.", ko: Prometheus가 9090번 포트에서 응답하지 않아요. }
              wait: 20s
            - title: { en: No alert fires while all is well, ko: 정상일 때는 알림이 울리지 않아요 }
              run: |
                sleep 20
                alerts=$(curl -fsS -m 5 127.0.0.1:9090/api/v1/alerts | grep success) || exit
                states=$(echo "$alerts" | grep -o '"state":"[a-z]*"' | cut -d'"' -f4 | sort -u | xargs)
                echo "$alerts" | grep -o '"alertname":"[^"]*"' | cut -d'"' -f4 | sort -u | xargs
                echo "$states" | grep -qv firing
              quiet: true
              within: 1m
              unmet:
                { en: '{output} fires although nothing is wrong.', ko: '아무 문제가 없는데도 {output} 알림이 울려요.' }
            - title: { en: The database stops, ko: 데이터베이스가 멈춰요 }
              # No node meets this constraint, so it stops a service of any mode.
              run: docker service update --detach --constraint-add node.id==none shop_db
              wait: 5s
            - title: { en: An alert fires within two minutes, ko: 2분 안에 알림이 울려요 }
              run: |
                alerts=$(curl -fsS -m 5 127.0.0.1:9090/api/v1/alerts | grep success) || exit
                states=$(echo "$alerts" | grep -o '"state":"[a-z]*"' | cut -d'"' -f4 | sort -u | xargs)
                echo "${states:-none}"
                echo "$states" | grep -q firing
              within: 2m
              unmet:
                en: "Two minutes into the outage, your alert's state was {output}. With `none`, its expression matched nothing, so compare it with the shop's `/metrics`. With `pending`, it waits too long."
                ko: '장애가 난 지 2분이 지났는데 알림 상태가 {output|이에요/예요}. `none`이면 식에 맞는 메트릭이 없는 것이니 쇼핑몰의 `/metrics`와 비교해 보세요. `pending`이면 너무 오래 기다리는 거예요.'
              wait: 15s
            - title: { en: The database starts again, ko: 데이터베이스가 다시 시작돼요 }
              run: docker service update --detach --constraint-rm node.id==none shop_db
            - title: { en: The alert clears, ko: 알림이 해제돼요 }
              run: |
                alerts=$(curl -fsS -m 5 127.0.0.1:9090/api/v1/alerts | grep success) || exit
                states=$(echo "$alerts" | grep -o '"state":"[a-z]*"' | cut -d'"' -f4 | sort -u | xargs)
                echo "${states:-none}"
                echo "$states" | grep -qv firing
              within: 3m
              unmet:
                {
                  en: The alert was still firing three minutes after the database had come back.,
                  ko: 데이터베이스가 돌아온 지 3분이 지나도 알림이 해제되지 않았어요.,
                }
      - { id: running, service: shop_prometheus, running: all, after: alert, taughtIn: [watching] }
    solution:
      - { file: /root/shop/stack.yml, from: alert/stack.yml }
      - { file: /root/shop/prometheus/prometheus.yml, from: alert/prometheus.yml }
      - { file: /root/shop/prometheus/rules.yml, from: alert/rules.yml }
      - docker stack deploy --detach=false --prune -c shop/stack.yml shop
      - drills: run

  backup:
    own: true
    diagram: architecture
    checks:
      - id: fire
        taughtIn: [volumes, stack-data, jobs]
        drill:
          expect: Little Teapot
          orders: /api/orders
          lost: 40
          best: 0
          focus: shop_db
          events:
            - title:
                {
                  en: '`restore.sh` is on another server than the database',
                  ko: '`restore.sh`가 데이터베이스와 다른 서버에 있어요',
                }
              run: test -e shop/restore.sh && ! docker service ps -f desired-state=running --format '{{.Node}}' shop_db | grep -qx swarm-manager
              quiet: true
              unmet:
                {
                  en: '`shop/restore.sh` is missing, or would burn with the database because both are on `swarm-manager`.',
                  ko: '`shop/restore.sh`가 없거나, 데이터베이스와 함께 `swarm-manager`에 있어서 같이 타 버려요.',
                }
            - title:
                { en: Customers shop until the next backup is almost due, ko: 다음 백업 직전까지 고객들이 주문해요 }
              beforeBackupOf: shop_db
              run: docker stack services --format '{{.Name}} {{.Mode}} {{.Replicas}}' shop | grep -v ' replicated [0-9]*/0' | cut -d' ' -f1 > /tmp/services-before
              quiet: true
            - title: { en: '{host} burns, along with its disk', ko: '{host|이/가} 디스크와 함께 불에 타요' }
              power: off
              host: '@shop_db'
              losesDisk: true
              wait: 70s
            - title: { en: The owner runs `restore.sh`, ko: 사장님이 `restore.sh`를 실행해요 }
              # The trace shows where a script hangs, or which command fails without a word.
              run: cd shop && bash -x restore.sh 2>&1
              log: true
              unmet: { en: '`restore.sh` failed: {output}', ko: '`restore.sh`가 실패했어요: {output}' }
              wait: 20s
            - title: { en: The script leaves no service switched off, ko: 스크립트가 멈춘 서비스를 모두 다시 켜요 }
              run: |
                docker stack services --format '{{.Name}} {{.Mode}} {{.Replicas}}' shop | grep -v ' replicated [0-9]*/0' | cut -d' ' -f1 > /tmp/services-after
                ! grep -vxFf /tmp/services-after /tmp/services-before
              unmet:
                {
                  en: '`restore.sh` left {output} switched off.',
                  ko: '`restore.sh`가 {output|을/를} 멈춘 채로 끝났어요.',
                }
            - title: { en: '`stack.yml` is deployed again', ko: '`stack.yml`을 다시 배포해요' }
              run: docker stack deploy --quiet --detach -c shop/stack.yml shop >/dev/null
              wait: 10s
            - title: { en: The database keeps running, ko: 데이터베이스가 계속 실행 중이에요 }
              run: docker service ps -f desired-state=running --format '{{.CurrentState}}' shop_db | grep -q ^Running
              within: 1m
              unmet:
                {
                  en: 'After `restore.sh` and another deployment of `stack.yml`, the database had nowhere to run.',
                  ko: '`restore.sh`를 실행하고 `stack.yml`을 다시 배포하자 데이터베이스를 실행할 곳이 없었어요.',
                }
      - { id: pinned, service: shop_db, pinned: true, after: fire, taughtIn: [volumes] }
      - keeps: shop-production/blog
      - keeps: shop-production/alert
      - keeps: shop-orders/hidden
      - { keeps: shop-orders/variables, since: 3 }
      - keeps: shop-payments/cards
      - keeps: shop-payments/isolated
      - keeps: shop-payments/bare
      - keeps: shop-payments/closed
    solution:
      - { file: /root/shop/stack.yml, from: backup/stack.yml }
      - { file: /root/shop/backup.sh, from: backup/backup.sh }
      - { file: /root/shop/restore.sh, from: backup/restore.sh }
      - docker stack deploy --detach=false --prune -c shop/stack.yml shop
      - drills: run

  finale:
    own: true
    diagram: architecture
    checks:
      - keeps: shop-servers/server
      - keeps: shop-vacation/manager
      - keeps: shop-vacation/small
      - keeps: shop-vacation/patch
      - keeps: shop-vacation/leak
      - keeps: shop-vacation/restarts
      - keeps: shop-production/fire
      - keeps: shop-production/pinned
      - keeps: shop-production/alert
      - keeps: shop-production/blog
      - keeps: shop-production/private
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
      - { file: /root/shop/stack.yml, from: finale/stack.yml }
      - for n in 2 3; do docker node update --label-add size=small swarm-manager$n; done
      - docker service rm shop_proxy
      - docker stack deploy --detach=false --prune -c shop/stack.yml shop
      - for n in 2 3; do docker node update --availability active swarm-manager$n; done
      - sleep 20
      - drills: run

revisions:
  - [proxy, alert, backup]
