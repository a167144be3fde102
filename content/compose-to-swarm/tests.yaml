# yaml-language-server: $schema=../../public/schemas/lesson-tests.json
meet:
  alternatives:
    - - curl 192.168.99.107
  nearMisses:
    - actions: [curl localhost, 'echo Orders: 24']
      unmet: counted
  expects:
    - { host: office, run: "docker compose ps --format '{{.Ports}}' db", stdout: '127.0.0.1:5432->5432/tcp' }
    - { host: office, run: docker logs customers | head -1, stdout: Saved Order 1 }

refused:
  alternatives:
    - - sed -i '/^name:/d; /depends_on/,/condition/d' stack.yml
      - docker stack deploy -c stack.yml shop
  nearMisses:
    - actions: ["sed -i '/depends_on/,/condition/d' stack.yml", docker stack deploy -c stack.yml shop]
      unmet: { service: shop_db, stack: shop }
  expects:
    - { at: start, run: docker stack deploy -c stack.yml shop, stderr: depends_on must be a list, exit: 1 }
    - run: "(echo 'name: shop'; cat stack.yml) | docker stack config -c -"
      stderr: Additional property name is not allowed
      exit: 1

private:
  alternatives:
    - - 'sed -i ''s/ports: \["127.*/expose: ["5432"]/'' stack.yml'
      - docker stack deploy -c stack.yml shop
  nearMisses:
    # The next deployment would open it again.
    - actions: [docker service update -d --publish-rm 5432 shop_db]
      unmet: { stack: shop, redeployed: web }
    - actions: ["sed -i 's/127.0.0.1:5432:/127.0.0.1:15432:/' stack.yml", docker stack deploy -c stack.yml shop]
      unmet: { service: shop_db, publish: none }
  expects:
    - { at: start, run: "docker service ls -f name=shop_db --format '{{.Ports}}'", stdout: '*:5432->5432/tcp' }

image:
  alternatives:
    - - docker build -q -t shop . && docker tag shop swarm-manager:5000/shop:1.1 && docker push swarm-manager:5000/shop:1.1
      - { file: /root/stack.yml, from: image/stack.yml }
      - docker stack deploy -c stack.yml shop
  nearMisses:
    # The tasks gather on the one node that has the image.
    - actions:
        - docker build -t swarm-manager:5000/shop:1.1 .
        - { file: /root/stack.yml, from: image/stack.yml }
        - docker stack deploy -c stack.yml shop
      unmet: pushed
  expects:
    - at: start
      run: sleep 5; docker service ps --no-trunc --format '{{.Error}}' shop_web | grep -o -m 1 'pull access denied'
      stdout: pull access denied
    - { run: "docker service ls -f name=shop_db --format '{{.Replicas}}'", stdout: 0/1 }

variables:
  alternatives:
    - - DB_PASSWORD=tea-for-two docker stack deploy -c stack.yml shop
  nearMisses:
    - actions: ["sed -i 's/${DB_PASSWORD}/tea-for-two/' stack.yml", docker stack deploy -c stack.yml shop]
      unmet: not-in-file
    # This keeps the quotes.
    - actions: ['env $(cat .env) docker stack deploy -c stack.yml shop']
      unmet: password
    - actions: [. ./.env; docker stack deploy -c stack.yml shop]
      unmet: { service: shop_db, running: 1 }
  expects:
    - at: start
      run: docker service logs --raw shop_db 2>&1 | grep Error | tail -1
      stdout: superuser password is not specified
    - run: sed 's/{DB_PASSWORD}/{DB_PASSWORD:?}/' stack.yml | docker stack config -c -
      stderr: DB_PASSWORD is missing a value
      exit: 1

quotes:
  alternatives:
    - - "sed -i 's/env_file: .env/environment: [DB_HOST, DB_PASSWORD]/' stack.yml"
      - sh deploy.sh
      - curl swarm-worker1:8080
  nearMisses:
    - actions: ["sed -i \"s/\\\"/'/g\" .env", sh deploy.sh, curl swarm-manager:8080]
      unmet: answers
    - actions: [docker service update --env-add DB_PASSWORD=tea-for-two shop_web, curl swarm-manager:8080]
      unmet: { stack: shop, redeployed: db }
    - actions: ['sed -i ''s/"//g'' .env', docker stack deploy -c stack.yml shop, sleep 60, curl swarm-manager:8080]
      unmet: loaded
    # Without a database, the shop keeps its orders in memory.
    - actions: [sed -i /env_file/d stack.yml, sh deploy.sh, curl swarm-manager:8080]
      unmet: connected
  expects:
    - at: start
      run: docker service inspect -f '{{.Spec.TaskTemplate.ContainerSpec.Env}}' shop_web | grep -o 'DB_PASSWORD=[^] ]*'
      stdout: DB_PASSWORD="tea-for-two"
    - at: start
      host: '@shop_web'
      run: docker exec $(docker ps -qf name=shop_web | head -1) wget -qO- 127.0.0.1 2>&1 | grep -o 500
      stdout: '500'
    - host: '@shop_web'
      run: "docker exec $(docker ps -qf name=shop_web | head -1) wget -qO- 127.0.0.1 | grep -o 'Orders.*'"
      stdout: 'Orders: 0'
    - run: echo 'export A=1' > /tmp/env; sed 's|env_file.*|env_file:\ /tmp/env|' stack.yml | docker stack config -c -
      stderr: variable 'export A' contains whitespaces
      exit: 1

data:
  alternatives:
    - - docker node update --label-add orders=here swarm-manager
      - 'sed -i ''s/image: postgres:16/&\n    deploy: {placement: {constraints: [node.labels.orders == here]}}/'' stack.yml'
      - sh deploy.sh
      - ssh office docker exec shop-db-1 pg_dump -U postgres -c --if-exists | docker exec -i $(docker ps -qf name=shop_db) psql -U postgres
  nearMisses:
    - actions: [{ file: /root/stack.yml, from: data/stack.yml }, sh deploy.sh]
      unmet: copied
    - actions:
        - sh deploy.sh
        - ssh office docker compose exec -T db pg_dump -U postgres --clean --if-exists > orders.sql
        - {
            host: '@shop_db',
            run: 'ssh swarm-manager cat orders.sql | docker exec -i $(docker ps -qf name=shop_db) psql -U postgres',
          }
      unmet: pinned

cut-over:
  alternatives:
    # The data outlives `down`, and the port can be changed last.
    - - ssh office 'docker compose down && docker compose up -d --wait db'
      - ssh office docker compose exec -T db pg_dump -U postgres -c | docker exec -i $(docker ps -qf name=shop_db) psql -U postgres
      - ssh office docker compose down
      - sed -i s/8080:80/80:80/ stack.yml
      - sh deploy.sh
  nearMisses:
    # The rehearsal's dump is too old.
    - actions:
        - { file: /root/stack.yml, from: cut-over/stack.yml }
        - ssh office docker compose stop web
        - docker exec -i $(docker ps -qf name=shop_db) psql -U postgres < orders.sql
        - sh deploy.sh
      unmet: complete
    # An order comes in between the dump and the stop.
    - actions:
        - { file: /root/stack.yml, from: cut-over/stack.yml }
        - ssh office docker compose exec -T db pg_dump -U postgres -c > orders.sql
        - sleep 6; ssh office docker compose stop web
        - docker exec -i $(docker ps -qf name=shop_db) psql -U postgres < orders.sql
        - sh deploy.sh
      unmet: complete
    # The restore wipes out the orders that the new shop has taken.
    - actions:
        - { file: /root/stack.yml, from: cut-over/stack.yml }
        - ssh office docker compose stop web
        - sh deploy.sh; sleep 6
        - ssh office docker compose exec -T db pg_dump -U postgres -c | docker exec -i $(docker ps -qf name=shop_db) psql -U postgres
      unmet: complete
    # Without --clean, the rehearsal's orders are there twice.
    - actions:
        - { file: /root/stack.yml, from: cut-over/stack.yml }
        - ssh office docker compose stop web
        - ssh office docker compose exec -T db pg_dump -U postgres | docker exec -i $(docker ps -qf name=shop_db) psql -U postgres
        - sh deploy.sh
      unmet: complete
    - actions:
        - { file: /root/stack.yml, from: cut-over/stack.yml }
        - ssh office docker compose exec -T db pg_dump -U postgres -c | docker exec -i $(docker ps -qf name=shop_db) psql -U postgres
        - sh deploy.sh
      unmet: closed
  expects:
    - run: >-
        ssh office docker logs customers | sed -n 's/^Saved //p' | sort > /tmp/confirmed;
        docker exec $(docker ps -qf name=shop_db) psql -U postgres -tAc 'SELECT reference FROM orders' | sort > /tmp/stored;
        test -s /tmp/confirmed && echo $(comm -23 /tmp/confirmed /tmp/stored | wc -l) lost
      stdout: 0 lost

release:
  alternatives:
    - - docker build -q -t swarm-manager:5000/shop:1.2 . && docker push -q swarm-manager:5000/shop:1.2
      - docker exec $(docker ps -qf name=shop_db) psql -U postgres -c 'ALTER TABLE orders ADD COLUMN note text'
      - { file: /root/stack.yml, from: release/stack.yml }
      - sh deploy.sh
      - curl swarm-manager
  nearMisses:
    # Swarm completes the update, because the health check passes.
    - actions:
        - docker build -q -t swarm-manager:5000/shop:1.2 . && docker push -q swarm-manager:5000/shop:1.2
        - { file: /root/stack.yml, from: release/stack.yml }
        - sh deploy.sh
        - curl swarm-manager
        - docker service create --name migrate --mode replicated-job --network shop_default --env-file .env swarm-manager:5000/shop:1.2 shop migrate
      unmet: { service: shop_web, zero-downtime: true }
    # The old code under the new tag.
    - actions:
        - docker tag swarm-manager:5000/shop:1.1 swarm-manager:5000/shop:1.2 && docker push -q swarm-manager:5000/shop:1.2
        - { file: /root/stack.yml, from: release/stack.yml }
        - sh deploy.sh
        - curl swarm-manager
      unmet: live
  expects:
    - host: '@shop_web'
      run: "docker exec $(docker ps -qf name=shop_web | head -1) wget -qO- 127.0.0.1 | grep -o 'Teapot 1..'"
      stdout: Teapot 1.2
    - run: docker service logs --raw migrate 2>&1 | grep -o 'orders has.*'
      stdout: orders has the column note

on-your-own:
  nearMisses:
    # The previous image's migration doesn't add the new column.
    - actions:
        - docker build -q -t swarm-manager:5000/shop:1.3 . && docker push -q swarm-manager:5000/shop:1.3
        - docker service create --name migrate --mode replicated-job --network shop_default --env-file .env swarm-manager:5000/shop:1.2 shop migrate
        - { file: /root/stack.yml, from: on-your-own/stack.yml }
        - sh deploy.sh
        - curl swarm-manager
      unmet: { service: shop_web, zero-downtime: true }
  expects:
    - host: '@shop_web'
      run: docker exec $(docker ps -qf name=shop_web | head -1) wget -qO- 127.0.0.1/api/orders | head -1
      stdout: Order 1
