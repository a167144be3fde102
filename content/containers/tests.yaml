# yaml-language-server: $schema=../../public/schemas/lesson-tests.json
run:
  alternatives:
    - - docker create --name web nginx
      - docker start web
  nearMisses:
    - actions: [docker run -d nginx]
      unmet: { container: web, host: swarm-manager }
    - actions: [docker run -d --name web nginx, docker stop web]
      unmet: { container: web, host: swarm-manager }
      message:
        en: The container web has stopped. Remove it with `docker rm -f web` before you run another with that name.
        ko: web 컨테이너가 멈춰 있어요. 같은 이름으로 다시 띄우려면 먼저 `docker rm -f web` 명령으로 지우세요.
    - actions:
        - docker run -d --name web redis
      unmet: { container: web, repository: nginx }
  expects:
    - run: docker ps --format '{{.Names}} {{.Image}} {{.State}}'
      stdout: web nginx running

port:
  alternatives:
    - - docker stop web
      - docker rm web
      - docker run -d --name web --publish 8080:80 nginx
      - sleep 2
      - curl 192.168.99.101:8080
  nearMisses:
    - actions:
        - docker run -d --name web -p 8080:80 nginx
      unmet: { port: 8080, answered: 1 }
      diagnosis: container-name-taken
    - actions:
        - docker rm -f web
        - docker run -d --name web -p 80:8080 nginx
        - curl localhost:8080
      unmet: { port: 8080, answered: 1 }
    # Another container answers in its place
    - actions:
        - docker run -d --name web2 -p 8080:80 nginx
        - sleep 2
        - curl localhost:8080
      unmet: published
  expects:
    - { at: start, run: curl -s localhost, exit: 7 }
    - { run: 'curl -s localhost:8080 | grep h1', stdout: Welcome to nginx }
    - { run: docker ps, stdout: 8080->80/tcp }

exec:
  alternatives:
    - - docker exec web sh -c 'echo hi > /note'
  nearMisses:
    - actions: [touch /note]
      unmet: note
  expects:
    - { run: docker exec web ls /note, stdout: /note }
    - { run: ls /note, stderr: No such file, exit: 2 }

second:
  alternatives:
    - - docker run -d --name web2 -p 8081:80 nginx
      - docker exec web2 ls -l /
  nearMisses:
    - actions: ['docker run -d --name web2 -p 8080:80 nginx']
      unmet: { container: web2, host: swarm-manager }
    - actions:
        - docker run -d --name web2 redis
      unmet: { container: web2, repository: nginx }
    - actions: [docker run -d --name web2 nginx]
      unmet: listed
    - actions:
        - docker run -d --name web2 nginx
        - docker exec web ls
      unmet: listed
    - actions:
        - docker run -d --name web2 nginx
        - docker inspect web2
      unmet: listed
  expects:
    - { run: docker exec web2 test -e /note, exit: 1 }
    - { run: docker exec web test -e /note }

logs:
  alternatives:
    - - docker run -d --name db postgres:16
      - sleep 3; docker logs db 2>&1 | head -5
  nearMisses:
    - actions: [docker pull postgres]
      unmet: created
    - actions:
        - docker run -d --name db nginx
        - docker logs db
      unmet: { container: db, repository: postgres }
    - actions:
        - docker run -d --name db postgres
      unmet: read
    - actions:
        - docker run -d --name db -e POSTGRES_PASSWORD= postgres
        - docker inspect db
      unmet: read
  expects:
    - { run: 'sleep 3; docker ps -a -f name=db', stdout: Exited (1) }
    - { run: docker logs db, stderr: password is not specified }

env:
  alternatives:
    - - docker rm db
      - docker run -d --name db --env POSTGRES_PASSWORD=other postgres
  nearMisses:
    - actions: [docker start db]
      unmet: ready
    - actions:
        - docker rm -f db
        - docker run -d --name db -e postgres_password=tea postgres
      unmet: ready
  expects:
    - { run: docker exec db env | grep PASSWORD, stdout: POSTGRES_PASSWORD=tea }
    - run: sleep 15; docker logs db 2>&1 | grep -o 'ready to accept connections' | tail -1
      stdout: ready to accept connections

on-your-own:
  alternatives:
    - - docker stop shop
      - docker rm shop
      - docker run -d --env MODE=live --publish 9000:80 --name shop demo/web:1.1
  nearMisses:
    - actions:
        - docker rm -f shop
        - docker run -d --name shop -p 9000:80 demo/web:1.1
      unmet: mode
    - actions:
        - docker rm -f shop
        - docker run -d --name shop -e MODE=live demo/web:1.1
      unmet: version
    - actions: [docker restart shop]
      unmet: version
  expects:
    - run: sleep 2; curl -s localhost:9000 | cut -d' ' -f1-2
      stdout: web 1.1
