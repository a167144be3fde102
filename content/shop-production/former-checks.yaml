# Work that began with an earlier version of a step's checks is graded by these.
proxy:
  - version: 1
    words:
      private:
        en: '`shop_web` publishes no port of its own'
        ko: '`shop_web`이 포트를 직접 공개하지 않음'
      release:
        en: 'The blog answers, and no customer notices a release of the shop'
        ko: '블로그가 응답하고, 쇼핑몰을 배포하는 동안 오류를 겪는 고객 없음'
    checks:
      - { id: private, service: shop_web, publish: none, after: release }
      - id: release
        drill:
          expect: Little Teapot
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
            - title: { en: The blog answers at `/blog`, ko: '`/blog`에서 블로그가 응답해요' }
              run: &blog for n in 1 2 3; do curl -sL -m 3 192.168.99.10$n/blog; done | grep -qE 'Tea Notes|^web 1\.'
              quiet: true
              within: 30s
            - title: { en: Version 1.1 goes out, ko: 1.1 버전을 배포해요 }
              run: docker service update --quiet --force --image demo/shop:1.1 shop_web
              timeout: 10m
              # Traefik may take this long to forget the old tasks, which is a gap rather than a lasting outage.
              wait: 15s
            - title: { en: Customers get version 1.1, ko: 고객에게 1.1 버전이 보여요 }
              run: |
                served=$(for n in 1 2 3; do curl -s -m 3 192.168.99.10$n; done | grep -o 'Little Teapot [0-9.]*' | sort -u | xargs)
                echo "$served"
                test "$served" = 'Little Teapot 1.1'
              within: 30s
alert:
  - version: 1
    words:
      running:
        en: '`shop_prometheus` is running'
        ko: '`shop_prometheus`가 실행 중'
      alert:
        en: 'An alert fires within two minutes of the database stopping, and clears afterwards'
        ko: '데이터베이스가 멈추면 2분 안에 알림이 울리고, 돌아오면 해제됨'
    checks:
      - { id: running, service: shop_prometheus, running: all }
      - id: alert
        drill:
          expect: Little Teapot
          orders: /api/orders
          before: *deploy
          events:
            - title: { en: No alert fires while all is well, ko: 정상일 때는 알림이 울리지 않아요 }
              run: |
                sleep 20
                alerts=$(curl -fsS -m 5 127.0.0.1:9090/api/v1/alerts | grep success) || exit
                states=$(echo "$alerts" | grep -o '"state":"[a-z]*"' | cut -d'"' -f4 | sort -u | xargs)
                names=$(echo "$alerts" | grep -o '"alertname":"[^"]*"' | cut -d'"' -f4 | sort -u | xargs)
                echo "alerts: ${states:-none}${names:+ ($names)}"
                echo "$states" | grep -qv firing
              quiet: true
              within: 1m
              wait: 5s
            - title: { en: The database stops, ko: 데이터베이스가 멈춰요 }
              run: docker service scale --detach shop_db=0
              wait: 5s
            - title: { en: An alert fires within two minutes, ko: 2분 안에 알림이 울려요 }
              run: |
                states=$(curl -sS -m 5 127.0.0.1:9090/api/v1/alerts | grep -o '"state":"[a-z]*"' | cut -d'"' -f4 | sort -u | xargs)
                echo "alerts: ${states:-none}"
                echo "$states" | grep -q firing
              within: 2m
              wait: 15s
            - title: { en: The database starts again, ko: 데이터베이스가 다시 시작돼요 }
              run: docker service scale shop_db=1
            - title: { en: The alert clears, ko: 알림이 해제돼요 }
              run: |
                alerts=$(curl -fsS -m 5 127.0.0.1:9090/api/v1/alerts | grep success) || exit
                states=$(echo "$alerts" | grep -o '"state":"[a-z]*"' | cut -d'"' -f4 | sort -u | xargs)
                echo "alerts: ${states:-none}"
                echo "$states" | grep -qv firing
              within: 3m
backup:
  - version: 1
    words:
      script:
        en: '`shop/restore.sh` exists'
        ko: '`shop/restore.sh` 파일이 있음'
      fire:
        en: 'After the fire and your script, the shop works and at most 40 orders are lost'
        ko: '화재 뒤 스크립트를 실행하면 쇼핑몰이 다시 열리고, 유실된 주문은 40건 이하'
      safe:
        en: 'The database is still out of reach of strangers and of `shop_pay`'
        ko: '여전히 외부와 `shop_pay`에서 데이터베이스에 접근할 수 없음'
    checks:
      - { id: script, file: /root/shop/restore.sh }
      - id: fire
        drill:
          expect: Little Teapot
          orders: /api/orders
          lost: 40
          before: *deploy
          events:
            - title: { en: The blog still answers at `/blog`, ko: '`/blog`에서 여전히 블로그가 응답해요' }
              run: *blog
              quiet: true
              within: 30s
            - title: { en: Prometheus still monitors the shop, ko: Prometheus가 여전히 쇼핑몰을 모니터링해요 }
              run: curl -s -m 5 '127.0.0.1:9090/api/v1/query?query=shop_database_up' | grep -q '"value"'
              quiet: true
              within: 2m
            - title:
                {
                  en: '`shop_pay` still has no secret and no mount',
                  ko: '`shop_pay`에는 여전히 시크릿도 마운트도 없어요',
                }
              run: '! docker service inspect -f ''{{json .Spec}}'' shop_pay | grep -qE ''SecretName|"Mounts"'''
              quiet: true
            - title: { en: Customers shop for two minutes, ko: 고객들이 2분 동안 주문해요 }
              run: docker stack services --format '{{.Name}} {{.Mode}} {{.Replicas}}' shop | grep -v ' replicated [0-9]*/0' | cut -d' ' -f1 > /tmp/services-before
              quiet: true
              wait: 2m
            - title: { en: '`swarm-worker2` is lost along with its disk', ko: '`swarm-worker2`를 디스크와 함께 잃어요' }
              power: off
              host: swarm-worker2
              losesDisk: true
              wait: 70s
            - title: { en: '`restore.sh` runs without an error', ko: '`restore.sh`가 오류 없이 끝나요' }
              # The trace shows where a script hangs, or which command fails without a word.
              run: cd shop && bash -x restore.sh 2>&1
              log: true
              wait: 20s
            - title: { en: The script leaves no service switched off, ko: 스크립트가 멈춘 서비스를 모두 다시 켜요 }
              run: |
                docker stack services --format '{{.Name}} {{.Mode}} {{.Replicas}}' shop | grep -v ' replicated [0-9]*/0' | cut -d' ' -f1 > /tmp/services-after
                ! grep -vxFf /tmp/services-after /tmp/services-before
            - title: { en: '`stack.yml` is deployed again', ko: '`stack.yml`을 다시 배포해요' }
              run: docker stack deploy --quiet --detach -c shop/stack.yml shop >/dev/null
              wait: 10s
            - title:
                {
                  en: The database keeps running once `stack.yml` has been deployed again,
                  ko: '`stack.yml`을 다시 배포해도 데이터베이스가 실행 중이에요',
                }
              run: docker service ps -f desired-state=running --format '{{.CurrentState}}' shop_db | grep -q ^Running
              within: 1m
            - title:
                {
                  en: A constraint keeps `shop_db` with its new volume,
                  ko: 제약 조건이 `shop_db`를 새 볼륨이 있는 노드에 묶어 둬요,
                }
              run: docker service inspect -f '{{json .Spec.TaskTemplate.Placement}}' shop_db | grep -q Constraints
      - id: safe
        after: fire
        all:
          - never: { service: shop_pay, shares-network-with: shop_db }
          - { service: shop_db, publish: none }
