# yaml-language-server: $schema=../../public/schemas/lesson.json
number: 32
minutes: 20
project: { folder: /root/shop, continues: shop-releases }
hosts: [swarm-manager, swarm-worker1, swarm-worker2, { name: office, address: 192.168.99.107 }]
swarm: [swarm-manager, swarm-worker1, swarm-worker2]
setup:
  - host: office
    run: docker run -d --name orders --restart always -p 5432:5432 -e POSTGRES_HOST_AUTH_METHOD=trust postgres:16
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

steps:
  move:
    own: true
    diagram: architecture
    setup:
      - { file: /root/shop/products.txt, from: products.txt }
    checks:
      - id: reboot
        taughtIn: [volumes]
        drill:
          expect: Little Teapot
          orders: /api/orders
          focus: shop_db
          events:
            - title:
                { en: '{host}, which has the database, loses power', ko: '데이터베이스가 있는 {host}의 전원이 꺼져요' }
              power: off
              host: '@shop_db'
              wait: 30s
            - title: { en: '{host} starts again', ko: '{host}의 전원이 다시 켜져요' }
              power: on
              host: '@shop_db'
              wait: 30s
      - id: office
        taughtIn: [stacks]
        drill:
          expect: Little Teapot
          orders: /api/orders
          noticed: 0
          events:
            - title: { en: '`office` loses power', ko: '`office`의 전원이 꺼져요' }
              power: off
              host: office
              wait: 10s
      - id: tea
        taughtIn: [configs]
        drill:
          expect: Green tea
          orders: /api/orders
          events:
            - { title: { en: Customers buy green tea, ko: 고객들이 녹차를 주문해요 }, wait: 5s }
      - id: password
        taughtIn: [secrets]
        drill:
          expect: Little Teapot
          orders: /api/orders
          events:
            - title: { en: The database turns away a wrong password, ko: 데이터베이스가 틀린 비밀번호를 거부해요 }
              run: |
                export DOCKER_HOST=ssh://$(docker service ps -f desired-state=running --format '{{.Node}}' shop_db)
                docker exec -e PGPASSWORD=a-wrong-guess $(docker ps -qf name=shop_db) psql -h db -U postgres -c 'SELECT 1' 2>&1 | grep -q 'authentication failed'
              unmet:
                {
                  en: "`shop_db` isn't running, or lets in someone who doesn't know its password.",
                  ko: '`shop_db`가 실행 중이 아니거나, 비밀번호를 모르는 사람도 들여보내요.',
                }
      - id: hidden
        taughtIn: [secrets]
        drill:
          expect: Little Teapot
          orders: /api/orders
          events:
            - title:
                { en: The database gets its password from a secret, ko: 데이터베이스가 비밀번호를 시크릿에서 읽어요 }
              run: docker service inspect -f '{{json .Spec}}' shop_db | grep -q SecretName
              unmet: { en: '`shop_db` has no secret.', ko: '`shop_db`에 시크릿이 없어요.' }
            - title:
                {
                  en: Someone inspects every service for the password,
                  ko: 누군가 모든 서비스를 조회해서 비밀번호를 찾아요,
                }
              run: |
                password=$(export DOCKER_HOST=ssh://$(docker service ps -f desired-state=running --format '{{.Node}}' shop_db); docker exec $(docker ps -qf name=shop_db) sh -c 'printenv POSTGRES_PASSWORD || cat $POSTGRES_PASSWORD_FILE')
                for service in $(docker stack services --format '{{.Name}}' shop); do
                  docker service inspect -f '{{json .Spec.TaskTemplate.ContainerSpec}}' $service | grep -qF -e "PASSWORD=$password" -e ":$password@" && echo $service
                done | head -1 | { ! grep .; }
              unmet:
                {
                  en: 'Anyone who inspects {output} can read the password.',
                  ko: '{output|을/를} 조회하면 누구나 비밀번호를 볼 수 있어요.',
                }
            - title: { en: They read every config too, ko: 컨피그도 모두 읽어 봐요 }
              run: |
                password=$(export DOCKER_HOST=ssh://$(docker service ps -f desired-state=running --format '{{.Node}}' shop_db); docker exec $(docker ps -qf name=shop_db) sh -c 'printenv POSTGRES_PASSWORD || cat $POSTGRES_PASSWORD_FILE')
                for config in $(docker config ls --format '{{.Name}}'); do
                  docker config inspect --pretty $config | tr -d "\"'\r" | sed 's/^/=/; s/$/@/' | grep -qF -e "=$password@" -e ":$password@" && echo $config
                done | head -1 | { ! grep .; }
              unmet:
                en: 'The config {output} holds the password, and unlike a secret, a config can be read back.'
                ko: '컨피그 {output}에 비밀번호가 들어 있어요. 시크릿과 달리 컨피그는 내용을 조회할 수 있어요.'
      - { id: variables, stack: shop, secret-in-env: false, after: hidden, taughtIn: [secrets], since: 3 }
      - { id: database, tasks: shop_db, node: swarm-worker2, running: 1, after: password, taughtIn: [volumes] }
      - { id: alone, service: shop_db, update-order: stop-first, after: password, taughtIn: [rolling-updates, volumes] }
      - keeps: shop-servers/server
      - keeps: shop-releases/good
      - keeps: shop-releases/bad
    solution:
      - { file: /root/shop/stack.yml, from: solution/stack.yml }
      - { file: /root/shop/db_password.txt, from: solution/db_password.txt }
      - docker stack deploy --detach=false --prune -c shop/stack.yml shop
      - drills: run
