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
  connect:
    own: true
    diagram: architecture
    checks:
      - id: isolated
        taughtIn: [overlay-networks]
        drill:
          expect: Little Teapot
          orders: /api/orders
          events:
            - title:
                {
                  en: '`shop_pay` tries the database, and must be kept out',
                  ko: '데이터베이스에 접속하려는 `shop_pay`를 막아야 해요',
                }
              run: |
                addresses=$(export DOCKER_HOST=ssh://$(docker service ps -f desired-state=running --format '{{.Node}}' shop_db); docker inspect -f '{{range .NetworkSettings.Networks}}{{.IPAddress}} {{end}}' $(docker ps -qf name=shop_db))
                export DOCKER_HOST=ssh://$(docker service ps -f desired-state=running --format '{{.Node}}' shop_pay | head -1)
                pay=$(docker ps -qf name=shop_pay | head -1)
                for target in $addresses db; do docker exec $pay nc -z -w 2 $target 5432 2>/dev/null && echo $target; done | tail -1 | { ! grep .; }
              unmet:
                {
                  en: '`shop_pay` connected to the database at {output}, over a network that they share.',
                  ko: '`shop_pay`가 데이터베이스와 같은 네트워크에 있어서 {output}에 접속할 수 있었어요.',
                }
              wait: 5s
      - id: bare
        taughtIn: [secrets]
        drill:
          expect: Little Teapot
          orders: /api/orders
          events:
            - title:
                {
                  en: '`shop_pay` looks for the password in its variables',
                  ko: '`shop_pay`가 환경 변수에서 비밀번호를 찾아요',
                }
              run: |
                password=$(export DOCKER_HOST=ssh://$(docker service ps -f desired-state=running --format '{{.Node}}' shop_db); docker exec $(docker ps -qf name=shop_db) sh -c 'printenv POSTGRES_PASSWORD || cat $POSTGRES_PASSWORD_FILE')
                export DOCKER_HOST=ssh://$(docker service ps -f desired-state=running --format '{{.Node}}' shop_pay | head -1)
                pay=$(docker ps -qf name=shop_pay | head -1)
                docker exec $pay env | grep -v '^HOSTNAME=' | grep -F -e "=${password:-none}" -e ":$password@" | cut -d= -f1 | { ! grep .; }
              unmet:
                {
                  en: "`shop_pay` found the database's password in its variable {output}.",
                  ko: '`shop_pay`가 환경 변수 {output}에서 데이터베이스의 비밀번호를 찾아냈어요.',
                }
            - title: { en: '`shop_pay` looks for files to read', ko: '`shop_pay`가 읽을 만한 파일을 찾아요' }
              run: |
                docker service inspect -f '{{json .Spec}}' shop_pay | grep -oE '"(SecretName|ConfigName|Source)":"[^"]*' | cut -d'"' -f4 | { ! grep .; }
              unmet:
                {
                  en: '`shop_pay` can read {output}, although it needs no secret, config or mount.',
                  ko: '`shop_pay`에는 시크릿도 컨피그도 마운트도 필요 없는데 {output|을/를} 읽을 수 있어요.',
                }
      - id: cards
        taughtIn: [service-discovery]
        drill:
          expect: Pay by card
          orders: /api/orders
          events:
            - { title: { en: Customers pay by card, ko: 고객들이 카드로 결제해요 }, wait: 5s }
      - id: replaced
        taughtIn: [service-discovery, rolling-updates]
        drill:
          expect: Little Teapot
          orders: /api/orders
          # A new task may get a request in the instant before it listens. A real gap costs a customer in every update.
          noticed: 1
          focus: shop_pay
          events:
            - title: { en: '`shop_pay` is updated three times', ko: '`shop_pay`를 세 번 업데이트해요' }
              run: for week in 1 2 3; do docker service update --quiet --force shop_pay || exit; done
              timeout: 10m
      - { id: running, service: shop_pay, image: 'demo/pay:1', after: cards, taughtIn: [stacks] }
      - id: closed
        taughtIn: [ingress]
        drill:
          expect: Little Teapot
          orders: /api/orders
          events:
            - title: { en: A stranger looks for open ports, ko: 외부인이 열린 포트를 찾아요 }
              run: |
                for service in shop_pay shop_db; do
                  docker service inspect -f '{{json .Spec.EndpointSpec}}' $service | grep -q TargetPort && echo $service
                done | head -1 | { ! grep .; }
              unmet:
                en: '{output} publishes a port, so anyone can reach it.'
                ko: '{output|이/가} 포트를 공개하고 있어서 누구나 접속할 수 있어요.'
            - title: { en: They try every path on the other ports, ko: 다른 포트에서 경로를 하나씩 시도해요 }
              # The paths are those in the proxy's labels or configs, whichever proxy it is.
              run: |
                specs=$(docker service inspect -f '{{json .Spec.Labels}} {{json .Endpoint.Ports}}' $(docker service ls -q))
                routes=$(for config in $(docker config ls -q); do docker config inspect --pretty $config; done; cat shop/*.conf 2>/dev/null)
                paths=$({ echo "$specs"; echo "$routes" | grep location; } | grep -oE '/[a-z][a-zA-Z0-9_/-]*' | sort -u)
                for port in $(echo "$specs" | grep -oE 'PublishedPort":[0-9]+' | cut -d: -f2 | sort -u); do
                  for path in / $paths; do for n in 1 2 3; do
                    curl -sL -m 2 192.168.99.10$n:$port$path | grep -q '^approved by' && echo 192.168.99.10$n:$port$path
                  done; done
                done | head -1 | { ! grep .; }
              timeout: 10m
              unmet:
                en: 'A stranger reached `shop_pay` through another service, at {output}.'
                ko: '외부인이 다른 서비스를 거쳐 {output}에서 `shop_pay`에 접속했어요.'
      - keeps: shop-servers/server
      - keeps: shop-releases/good
      - keeps: shop-releases/bad
      - keeps: shop-orders/reboot
      - keeps: shop-orders/tea
      - keeps: shop-orders/password
      - keeps: shop-orders/hidden
      - { keeps: shop-orders/variables, since: 3 }
      - keeps: shop-orders/alone
    solution:
      - { file: /root/shop/stack.yml, from: solution/stack.yml }
      - docker stack deploy --detach=false --prune -c shop/stack.yml shop
      - drills: run
