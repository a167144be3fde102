# yaml-language-server: $schema=../../public/schemas/lesson.json
number: 36
minutes: 30
capstone: true
highlights: [stack deploy, pg_dump]
hosts: [swarm-manager, swarm-worker1, swarm-worker2, { name: office, address: 192.168.99.107 }]
swarm: [swarm-manager, swarm-worker1, swarm-worker2]

setup:
  - mkdir registry
  - openssl req -newkey rsa:2048 -nodes -x509 -days 365 -subj /CN=swarm-manager -addext subjectAltName=DNS:swarm-manager -keyout registry/key -out registry/crt 2>/dev/null
  - for h in swarm-manager swarm-worker1 swarm-worker2; do ssh $h "mkdir -p /etc/docker/certs.d/swarm-manager:5000; cat > /etc/docker/certs.d/swarm-manager:5000/ca.crt" < registry/crt; done
  - docker run -d --name registry --restart always -p 5000:5000 -v /root/registry:/etc/registry -e REGISTRY_HTTP_TLS_CERTIFICATE=/etc/registry/crt -e REGISTRY_HTTP_TLS_KEY=/etc/registry/key registry:2
  - { file: /root/compose.yaml, from: compose.yaml, host: office }
  - { file: /root/.env, from: env, host: office }
  - { file: /root/Dockerfile, from: Dockerfile, host: office }
  - { file: /opt/customers.sh, from: customers.sh, host: office }
  - { file: /root/stack.yml, from: stack.yml }
  - { file: /root/.env, from: env }
  - { file: /root/Dockerfile, from: Dockerfile }
  - host: office
    run: docker build -q -t shop:1.1 . >/dev/null 2>&1 && docker compose up -d --wait >/dev/null 2>&1
  - host: office
    run: docker run -d --name customers alpine sh -c "$(cat /opt/customers.sh)"
  - sleep 5
  - { visitors: 80, hosts: [office] }

steps:
  meet:
    diagram: containers
    focus: [shop-web-1, shop-db-1]
    checks:
      - { id: counted, printed: 'Orders:', by: [curl, wget] }
    outputs:
      counted:
        host: office
        run: curl -s office
        mark: Orders

  refused:
    diagram: stack
    focus: shop
    checks:
      - { service: shop_web, stack: shop, publish: 8080:80 }
      - { service: shop_db, stack: shop }
    solution:
      - docker stack deploy -c stack.yml shop
      - { file: /root/stack.yml, from: refused/stack.yml }
      - docker stack deploy -c stack.yml shop
    outputs:
      refused:
        at: start
        run: docker stack deploy -c stack.yml shop
        mark: must be a list

  private:
    diagram: stack
    focus: shop
    checks:
      - { service: shop_db, publish: none }
      - { stack: shop, redeployed: web }
      - { service: shop_web, publish: 8080:80, quiet: true }
    conditions:
      closed: { service: shop_db, publish: none }
    solution:
      - docker stack services shop
      - { file: /root/stack.yml, from: private/stack.yml }
      - docker stack deploy -c stack.yml shop
    outputs:
      open:
        at: start
        run: docker stack services shop
        columns: [NAME, REPLICAS, PORTS]
        mark: '5432'

  image:
    diagram: images
    focus: shop_web
    checks:
      - { service: shop_web, running: 3, image: swarm-manager:5000/shop:1.1 }
      - { stack: shop, redeployed: db }
      - id: pushed
        run: curl -s --cacert registry/crt https://swarm-manager:5000/v2/shop/tags/list
        prints: '"1.1"'
    conditions:
      pulled: { service: shop_web, running: 3, image: swarm-manager:5000/shop:1.1 }
    solution:
      - docker build -t swarm-manager:5000/shop:1.1 .
      - docker push swarm-manager:5000/shop:1.1
      - { file: /root/stack.yml, from: image/stack.yml }
      - docker stack deploy -c stack.yml shop

  variables:
    diagram: history
    focus: shop_db
    setup:
      - { file: /root/deploy.sh, from: deploy.sh }
      # The database crashes every few seconds, and the tests expect to find it between two attempts.
      - sleep 1
    checks:
      - { service: shop_db, running: 1 }
      - { id: password, database: shop_db, password: tea-for-two }
      - { stack: shop, redeployed: web }
      - { id: not-in-file, run: '! grep -q tea-for-two stack.yml', quiet: true }
    conditions:
      started: { service: shop_db, running: 1 }
    solution:
      - sh deploy.sh
    outputs:
      empty:
        at: start
        run: docker service logs --raw shop_db 2>&1 | grep Error | tail -1
        mark: password

  quotes:
    diagram: containers
    checks:
      - { service: shop_web, running: 3 }
      - { stack: shop, redeployed: db }
      - id: loaded
        run: '! docker service inspect shop_db | grep -q ''POSTGRES_PASSWORD="'''
        quiet: true
      - { id: answers, requests: shop_web, response: 'Orders:' }
      - { id: connected, service: shop_web, env: DB_HOST=db, quiet: true }
    solution:
      - curl swarm-manager:8080
      - { file: /root/.env, from: quotes/env }
      - sh deploy.sh
      - curl swarm-manager:8080
    outputs:
      denied:
        at: start
        run: curl -s swarm-manager:8080
        mark: password

  data:
    diagram: data
    focus: shop_orders
    setup:
      # The later steps read this file literally, and there were other ways around its quotes.
      - sed -i 's/"//g' .env
    checks:
      - id: pinned
        service: shop_db
        constraint: node.hostname==swarm-manager
      - { service: shop_db, running: 1 }
      - { stack: shop, redeployed: web }
      - id: copied
        run: "[ $(curl -s localhost:8080/api/orders | grep -cx 'Order 1') = 1 ]"
      - { service: shop_db, volume: shop_orders, target: /var/lib/postgresql/data, quiet: true }
    solution:
      - { file: /root/stack.yml, from: data/stack.yml }
      - sh deploy.sh
      - ssh office docker compose exec -T db pg_dump -U postgres --clean --if-exists > orders.sql
      - docker exec -i $(docker ps -qf name=shop_db) psql -q -U postgres -v ON_ERROR_STOP=1 < orders.sql

  cut-over:
    diagram: data
    focus: shop_orders
    setup:
      # They may have gone home by now.
      - { host: office, run: docker restart -t 0 customers }
      - sleep 2
      - visitors: 80
    checks:
      - { service: shop_web, publish: 80:80, running: 3 }
      - { stack: shop, redeployed: db }
      - { id: closed, run: '! curl -s -m 2 office' }
      # The log is read first, so an order that comes in meanwhile can't count as lost.
      - id: complete
        run: |
          ssh office docker logs customers | sed -n 's/^Saved //p' | sort > /tmp/confirmed
          curl -s localhost/api/orders | sort > /tmp/stored
          test -s /tmp/confirmed && ! comm -23 /tmp/confirmed /tmp/stored | grep . && ! uniq -d /tmp/stored | grep .
    conditions:
      moved:
        - { service: shop_web, publish: 80:80, running: 3 }
        - { port: 80, visitors: served }
    solution:
      - { file: /root/stack.yml, from: cut-over/stack.yml }
      - ssh office docker compose stop web
      - ssh office docker compose exec -T db pg_dump -U postgres --clean --if-exists > orders.sql
      - docker exec -i $(docker ps -qf name=shop_db) psql -q -U postgres -v ON_ERROR_STOP=1 < orders.sql
      - sh deploy.sh

  release:
    diagram: history
    focus: [shop_web, migrate]
    setup:
      - { file: /root/Dockerfile, from: release/Dockerfile }
    checks:
      - { service: shop_web, running: 3, image: swarm-manager:5000/shop:1.2 }
      - { stack: shop, redeployed: db }
      - { id: unnoticed, never: { port: 80, visitors: failing } }
      - { service: shop_web, zero-downtime: true, quiet: true }
      - { id: live, requests: shop_web, response: Teapot 1.2 }
    solution:
      - docker build -t swarm-manager:5000/shop:1.2 .
      - docker push swarm-manager:5000/shop:1.2
      - docker service create --name migrate --mode replicated-job --network shop_default --env-file .env swarm-manager:5000/shop:1.2 shop migrate
      - { file: /root/stack.yml, from: release/stack.yml }
      - sh deploy.sh
      - curl swarm-manager

  on-your-own:
    diagram: history
    focus: [shop_web, migrate]
    own: true
    review: false # It needs the files and the migration command of the steps before.
    setup:
      - { file: /root/Dockerfile, from: on-your-own/Dockerfile }
      - docker service rm migrate 2>/dev/null; true
    checks:
      - { service: shop_web, running: 3, image: swarm-manager:5000/shop:1.3 }
      - { stack: shop, redeployed: db }
      - { id: unnoticed, never: { port: 80, visitors: failing } }
      - { service: shop_web, zero-downtime: true, quiet: true }
      - { id: live, requests: shop_web, response: Teapot 1.3 }
    solution:
      - docker build -t swarm-manager:5000/shop:1.3 .
      - docker push swarm-manager:5000/shop:1.3
      - docker service create --name migrate --mode replicated-job --network shop_default --env-file .env swarm-manager:5000/shop:1.3 shop migrate
      - { file: /root/stack.yml, from: on-your-own/stack.yml }
      - sh deploy.sh
      - curl swarm-manager
