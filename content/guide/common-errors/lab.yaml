# yaml-language-server: $schema=../../../public/schemas/lesson.json
minutes: 20

# People arrive at any step, and the page replays the steps before it. So each set-up removes the services of the
# step before. None leaves a task restarting: the learner creates those services.
steps:
  not-a-manager:
    diagram: swarm
    setup:
      - docker service create -d --name web nginx
      - until: { service: web, running: 1 }
    checks:
      - { service: web, running: 2 }
    solution:
      - docker service scale web=2
    outputs:
      refused:
        at: start
        host: swarm-worker1
        run: docker service ls
        mark: not a swarm manager

  no-suitable-node:
    diagram: placement
    setup:
      - docker service ls -q | xargs -r docker service rm; sleep 1
      - docker service create -d --name cache --constraint node.labels.disk==ssd redis:7
      - until: { tasks: cache, pending: true }
    checks:
      - { service: cache, running: 1 }
    solution:
      - docker node update --label-add disk=ssd swarm-worker1
    outputs:
      pending:
        at: start
        run: docker service ps --no-trunc cache
        mark: no suitable node
        columns: [NAME, ERROR]

  port-in-use:
    diagram: networks
    setup:
      - docker service ls -q | xargs -r docker service rm; sleep 1
      - docker service create -d --name web -p 8080:80 nginx
      - until: { service: web, running: 1 }
    checks:
      - { service: admin, running: 1, publish: 8081:80 }
      - { service: web, publish: 8080:80 }
      - { service: admin, protocol: tcp, quiet: true, since: 3 }
    solution:
      - docker service create --name admin -p 8081:80 nginx
    outputs:
      taken:
        at: start
        run: docker service create --name admin -p 8080:80 nginx
        mark: already in use

  no-such-image:
    diagram: replicas
    setup:
      - docker service ls -q | xargs -r docker service rm; sleep 1
      - docker service create -d --name registry -p 5000:5000 registry:2
      - until: { service: registry, running: 1 }
      - echo 'FROM nginx' > Dockerfile; docker build -q -t shop:1 .
    checks:
      - { service: shop, running: 3 }
    solution:
      - docker service create -d --name shop --mode global shop:1
      - until: { tasks: shop, rejected: 2 }
      - docker tag shop:1 127.0.0.1:5000/shop:1
      - docker push 127.0.0.1:5000/shop:1
      - docker service update --image 127.0.0.1:5000/shop:1 shop
    outputs:
      rejected:
        at: start
        run: docker service create -d --name shop --mode global shop:1 >/dev/null 2>&1; sleep 3; docker service ps --no-trunc shop
        mark: pull access denied
        columns: [NODE, ERROR]

  non-zero-exit:
    diagram: replicas
    setup:
      - docker service ls -q | xargs -r docker service rm; sleep 1
      - printf swordfish | docker secret create db_password -
    checks:
      - { service: db, running: 1, stable-for: 5s }
    solution:
      - docker service create -d --name db postgres:16
      - until: { tasks: db, failed: 1 }
      - docker service update --secret-add db_password --env-add POSTGRES_PASSWORD_FILE=/run/secrets/db_password db
    outputs:
      failed:
        at: start
        run: docker service create -d --name db postgres:16 >/dev/null 2>&1; sleep 20; docker service ps --no-trunc db
        mark: non-zero exit
        columns: [NAME, ERROR]
      log:
        at: start
        run: docker service create -d --name db postgres:16 >/dev/null 2>&1; sleep 20; docker service logs --raw db
        keep: 'Error:'

  bind-source:
    diagram: data
    setup:
      - docker service ls -q | xargs -r docker service rm; sleep 1
      - mkdir -p /srv/uploads
    checks:
      - { service: files, running: 1 }
    solution:
      - docker service create -d --name files --constraint node.hostname==swarm-worker2 --mount type=bind,source=/srv/uploads,target=/uploads nginx
      - until: { tasks: files, rejected: 1 }
      - { host: swarm-worker2, run: mkdir -p /srv/uploads }
    outputs:
      missing:
        at: start
        run: docker service create -d --name files --constraint node.hostname==swarm-worker2 --mount type=bind,source=/srv/uploads,target=/uploads nginx >/dev/null 2>&1; sleep 3; docker service ps --no-trunc files
        mark: does not exist
        columns: [NODE, ERROR]

  not-attachable:
    diagram: networks
    setup:
      - docker service ls -q | xargs -r docker service rm; sleep 1
      - docker network create -d overlay backend
      - docker service create -d --name cache --network backend redis:7
      - until: { service: cache, running: 1 }
    checks:
      - { service: cache, running: 1 }
      - { container: toolbox, on-overlay: true }
      - { container: toolbox, on-overlay: true, for: 2s, quiet: true, since: 2 }
    solution:
      - docker network create -d overlay --attachable debug
      - docker service update --network-add debug cache
      - docker run -d --name toolbox --network debug alpine sleep 3600
    outputs:
      denied:
        at: start
        run: docker run --rm --network backend alpine nc -zv cache 6379
        keep: attachable
        mark: attachable

  only-labels:
    diagram: data
    setup:
      - docker service ls -q | xargs -r docker service rm; sleep 1
      - echo hello > index.html; docker stack deploy -d -c site.yml site
      - until: { service: site_web, running: 1 }
      - echo bye > index.html
    checks:
      - { service: site_web, running: 1 }
      - { file: /usr/share/nginx/html/index.html, service: site_web, contains: bye }
    solution:
      - PAGE_HASH=$(sha256sum index.html | cut -c1-12) docker stack deploy -d -c site.yml site
    outputs:
      immutable:
        at: start
        run: docker stack deploy -d -c site.yml site
        mark: only updates to Labels

  out-of-sequence:
    diagram: replicas
    setup:
      - docker service ls -q | xargs -r docker service rm; sleep 1
      - docker service create -d --name web nginx
      - until: { service: web, running: 1 }
    checks:
      - { service: web, env: A=1 }
      - { service: web, env: B=2, running: 1 }
    solution:
      - docker service update --env-add A=1 --env-add B=2 web
    outputs:
      race:
        at: start
        run: docker service update -d --env-add A=1 web & docker service update -d --env-add B=2 web
        mark: out of sequence

  no-leader:
    diagram: managers
    setup:
      - docker service ls -q | xargs -r docker service rm; sleep 1
      - docker node promote swarm-worker1
      - until: { swarm: { managers: 2 }, for: 5s }
      - { power: off, host: swarm-worker1 }
      - until: { swarm: { leader: false } }
    checks:
      - { swarm: { leader: true } }
      - { swarm: { managers: 3 } }
    solution:
      - { power: on, host: swarm-worker1 }
      - until: { swarm: { leader: true } }
      - docker node promote swarm-worker2
    outputs:
      leaderless:
        at: start
        run: docker node ls >/dev/null 2>&1; docker node ls
        mark: does not have a leader
