# yaml-language-server: $schema=../../public/schemas/lesson-tests.json
write:
  alternatives:
    - - sed -i '/5432/d; s/\[]/[back, front]/' app.yml; docker stack deploy -c app.yml app
    - - docker stack deploy -c app.yml app
      - docker service update -d --publish-rm 5432 app_db
      - docker service update -d --network-add app_front --network-add app_back app_worker
      - { file: /root/app.yml, from: write/app.yml }
  nearMisses:
    - actions:
        - docker stack deploy -c app.yml app
      unmet: { service: app_db, publish: none }
      message:
        en: app_db still publishes 5432:5432.
        ko: app_db가 아직 5432:5432 포트를 공개하고 있어요.
    - actions:
        - file: /root/app.yml
          content: |
            services:
              vote:
                image: dockersamples/examplevotingapp_vote:before
                networks: [front]
                ports: ["5000:80"]
                deploy:
                  placement: {constraints: [node.role == worker]}
              redis:
                image: redis:alpine
                networks: [front]
              worker:
                image: dockersamples/examplevotingapp_worker
                networks: [back]
              db:
                image: postgres:15-alpine
                networks: [back]
                environment:
                  POSTGRES_PASSWORD: postgres
              result:
                image: dockersamples/examplevotingapp_result:before
                networks: [back]
                ports: ["5001:80"]
            networks:
              front:
              back:
        - docker stack deploy -c app.yml app
      unmet: { service: app_worker, shares-network-with: app_redis }
      message:
        en: app_worker and app_redis don't share a network yet.
        ko: app_worker와 app_redis가 함께 쓰는 네트워크가 없어요.
    - actions:
        - file: /root/app.yml
          content: |
            services:
              vote:
                image: dockersamples/examplevotingapp_vote:before
                networks: [front]
                ports: ["5000:80"]
                deploy:
                  placement: {constraints: [node.role == worker]}
              redis:
                image: redis:alpine
                networks: [front]
              worker:
                image: dockersamples/examplevotingapp_worker
                networks: [front]
              db:
                image: postgres:15-alpine
                networks: [front]
                environment:
                  POSTGRES_PASSWORD: postgres
              result:
                image: dockersamples/examplevotingapp_result:before
                networks: [front]
                ports: ["5001:80"]
            networks:
              front:
              back:
        - docker stack deploy -c app.yml app
      unmet: { service: app_vote, isolated-from: app_db }
    - actions:
        - docker stack deploy -c app.yml app
        - docker service update -d --publish-rm 5432 app_db
        - docker service update -d --network-add app_front --network-add app_back app_worker
      unmet: in-the-file
  expects:
    - at: start
      run: docker stack deploy -c app.yml app; sleep 15; docker service logs --tail 1 app_worker
      stderr: Waiting for db

vote:
  alternatives:
    - - curl -s -d vote=b 127.0.0.1:5000 | grep title
      - open: http://192.168.99.103:5001/
    - - open: http://swarm-worker1:5000/
        form: vote=b
      - open: http://swarm-manager3:5001/
  nearMisses:
    - actions:
        - curl -s swarm-worker1:5000 | grep title
        - open: http://swarm-manager3:5001/
      unmet: { database: app_db, votes: 1 }
      message:
        en: No vote is stored in app_db yet.
        ko: app_db에 저장된 표가 아직 없어요.
    # Only a browser runs the script that fills in the result.
    - actions:
        - curl -s -o /dev/null -d vote=a swarm-worker1:5000
        - curl -s swarm-manager3:5001
      unmet: { port: 5001, opened-in-browser: true }
      message:
        en: You haven't opened port 5001 in the browser yet.
        ko: 5001번 포트의 페이지를 아직 브라우저에서 열지 않았어요.
  expects:
    - host: '@app_db'
      run: docker exec $(docker ps -q -f name=app_db) psql -U postgres -c 'SELECT count(*) FROM votes'
      stdout: |2-
             1
        (1 row)
    - run: docker service logs app_worker
      stderr: Waiting for db

secret:
  alternatives:
    - - printf postgres | docker secret create db_password -
      - docker service update -d --secret-add db_password --env-rm POSTGRES_PASSWORD --env-add POSTGRES_PASSWORD_FILE=/run/secrets/db_password app_db
      - { file: /root/app.yml, from: secret/app.yml }
  nearMisses:
    - actions:
        - file: /root/app.yml
          from: secret/app.yml
        - docker stack deploy -c app.yml app
      unmet: { service: app_db, secret: db_password }
      message:
        en: app_db doesn't mount db_password at /run/secrets/db_password yet.
        ko: app_db의 /run/secrets/db_password에 아직 db_password가 마운트되지 않았어요.
    - actions:
        - printf s3cret | docker secret create db_password -
        - file: /root/app.yml
          from: secret/app.yml
        - docker stack deploy -c app.yml app
      unmet: { database: app_db, password: postgres }
      message:
        en: app_db doesn't accept the password postgres.
        ko: 비밀번호 postgres로 app_db에 접속할 수 없어요.
    - actions:
        - { file: /root/app.yml, from: secret/app.yml }
        - "echo '# POSTGRES_PASSWORD: postgres' >> app.yml"
        - printf postgres | docker secret create db_password -
        - docker stack deploy -c app.yml app
      unmet: not-in-the-file
  expects:
    - run: docker service inspect -f '{{.Spec.TaskTemplate.ContainerSpec.Env}}' app_db
      stdout: |
        [POSTGRES_PASSWORD_FILE=/run/secrets/db_password]
    - host: '@app_db'
      run: docker exec $(docker ps -q -f name=app_db) psql -U postgres -c 'SELECT count(*) FROM votes'
      stderr: relation "votes" does not exist
      exit: 1

data:
  alternatives:
    - - docker service update -d --mount-add source=votes,target=/var/lib/postgresql/data --constraint-add node.hostname==swarm-worker1 app_db
      - until: { all: [{ service: app_db, pinned: true, running: 1 }] }
      - curl -s -o /dev/null -d vote=a swarm-worker1:5000
      - until: { database: app_db, votes: 1 }
      - docker service update -d --force app_db
  nearMisses:
    - actions:
        - docker service update -d --constraint-add node.labels.disk==ssd app_db
        - until: { all: [{ service: app_db, pinned: true, running: 1 }] }
        - curl -s -o /dev/null -d vote=a swarm-worker1:5000
        - until: { database: app_db, votes: 1 }
        - host: '@app_db'
          run: docker rm -f $(docker ps -q -f name=app_db)
      unmet: { database: app_db, votes-survived: true }
      message:
        en: No vote has survived the replacement of app_db's container yet.
        ko: app_db의 컨테이너가 교체된 뒤에도 표가 남는지 아직 확인하지 못했어요.
    - actions:
        - docker service update -d --mount-add source=votes,target=/var/lib/postgresql/data app_db
        - sleep 10
        - curl -s -o /dev/null -d vote=a swarm-worker1:5000
      unmet: { service: app_db, pinned: true }
      message:
        en: No constraint pins app_db to one node.
        ko: app_db를 한 노드에 고정하는 제약 조건이 없어요.
  expects:
    - at: start
      host: '@app_db'
      run: docker inspect -f '{{range .Mounts}}{{.Name}} {{.Destination}}{{end}}' $(docker ps -q -f name=app_db) | sed -E 's/^[0-9a-f]{64}/RANDOM/'
      stdout: RANDOM /var/lib/postgresql/data
    - host: '@app_db'
      run: docker exec $(docker ps -q -f name=app_db) psql -U postgres -c 'SELECT count(*) FROM votes'
      stdout: |2-
             1
        (1 row)

release:
  alternatives:
    # The text's rehearsal drops requests, which must not count against the release.
    - - docker service update --force app_vote
      - sleep 30
      - file: /root/app.yml
        from: release/app.yml
      - docker stack deploy -c app.yml app
    - - docker service update -d --replicas 2 --health-cmd 'wget -qO- http://127.0.0.1/' --health-interval 2s --update-order start-first --update-failure-action rollback --image dockersamples/examplevotingapp_vote:after app_vote
  nearMisses:
    - actions:
        - file: /root/app.yml
          content: |
            services:
              vote:
                image: dockersamples/examplevotingapp_vote:after
                networks: [front]
                ports: ["5000:80"]
                deploy:
                  placement: {constraints: [node.role == worker]}
              redis:
                image: redis:alpine
                networks: [front]
              worker:
                image: dockersamples/examplevotingapp_worker
                networks: [front, back]
              db:
                image: postgres:15-alpine
                networks: [back]
                environment:
                  POSTGRES_PASSWORD_FILE: /run/secrets/db_password
                secrets: [db_password]
                volumes: [votes:/var/lib/postgresql/data]
                deploy: {placement: {constraints: [node.labels.disk == ssd]}}
              result:
                image: dockersamples/examplevotingapp_result:after
                networks: [back]
                ports: ["5001:80"]
            networks:
              front:
              back:
            secrets: {db_password: {external: true}}
            volumes: {votes: {}}
        - docker stack deploy -c app.yml app
      unmet: { service: app_vote, zero-downtime: true }
    - actions:
        - file: /root/app.yml
          content: |
            services:
              vote:
                image: dockersamples/examplevotingapp_vote:after
                networks: [front]
                ports: ["5000:80"]
                healthcheck: {test: exit 0, interval: 5s}
                deploy:
                  replicas: 2
                  update_config: {order: start-first, failure_action: rollback}
                  placement: {constraints: [node.role == worker]}
              redis:
                image: redis:alpine
                networks: [front]
              worker:
                image: dockersamples/examplevotingapp_worker
                networks: [front, back]
              db:
                image: postgres:15-alpine
                networks: [back]
                environment:
                  POSTGRES_PASSWORD_FILE: /run/secrets/db_password
                secrets: [db_password]
                volumes: [votes:/var/lib/postgresql/data]
                deploy: {placement: {constraints: [node.labels.disk == ssd]}}
              result:
                image: dockersamples/examplevotingapp_result:after
                networks: [back]
                ports: ["5001:80"]
            networks:
              front:
              back:
            secrets: {db_password: {external: true}}
            volumes: {votes: {}}
        - docker stack deploy -c app.yml app
      unmet: { service: app_vote, health-check: true }
  expects:
    - run: curl -s 127.0.0.1:5000 | grep title
      stdout: Java vs .NET

storm:
  alternatives:
    - - host: swarm-manager2
        run: for h in swarm-manager2 swarm-manager3 swarm-worker2; do curl -s -m 3 $h:5000 | grep title; curl -s -m 3 $h:5001 | grep title; done
      - { power: on, host: swarm-manager }
      - { power: on, host: swarm-worker1 }
      - until: { swarm: { ready: 5 } }
      - docker service scale app_vote=1; docker service scale app_vote=2
  nearMisses:
    - actions:
        - host: swarm-manager2
          run: for h in swarm-manager2 swarm-manager3 swarm-worker2; do curl -s -m 3 $h:5000 | grep title; curl -s -m 3 $h:5001 | grep title; done
        - { power: on, host: swarm-manager }
        - { power: on, host: swarm-worker1 }
        - until: { swarm: { ready: 5 } }
      unmet: { tasks: app_vote, node: swarm-worker1, running: 1 }
    - actions:
        - host: swarm-manager2
          run: for h in swarm-manager2 swarm-manager3 swarm-worker2; do curl -s -m 3 $h:5000 | grep title; curl -s -m 3 $h:5001 | grep title; done
        - { power: on, host: swarm-manager }
        - { power: on, host: swarm-worker1 }
        - until: { swarm: { ready: 5 } }
        - docker service scale -d app_vote=4
      unmet: { tasks: app_vote, node: swarm-worker1, running: 1 }
    - actions:
        - host: swarm-manager2
          run: for h in swarm-manager2 swarm-manager3 swarm-worker2; do curl -s -m 3 $h:5000 | grep title; curl -s -m 3 $h:5001 | grep title; done
      unmet: { swarm: { ready: 5 } }
      message:
        en: 3 nodes are Ready, but there should be 5.
        ko: Ready인 노드가 3대예요. 5대여야 해요.
    - actions:
        - { power: on, host: swarm-manager }
        - { power: on, host: swarm-worker1 }
        - until: { swarm: { ready: 5 } }
        - docker service scale app_vote=4; docker service scale app_vote=2
        - curl -s swarm-manager2:5000; curl -s swarm-worker2:5001
      unmet: during

hand-over:
  alternatives:
    - - cat app.yml | docker stack up -c - app
    - - docker service update -d --env-add OPTION_A=Go app_vote
      - docker stack deploy -c app.yml app
      - docker stack deploy -c app.yml app
  nearMisses:
    - actions:
        - docker service update -d --env-add OPTION_A=Go app_vote
        - docker stack deploy -c app.yml app
      unmet: { service: app_vote, redeployed: unchanged }
      message:
        en: The deployment changed app_vote, because it didn't match the file. Deploy again to check that it does now.
        ko: app_vote의 설정이 파일과 달라서 이번 배포로 바뀌었어요. 한 번 더 배포해서 확인하세요.
    - actions:
        - docker stack services app
      unmet: { service: app_vote, redeployed: unchanged }
      message:
        en: app_vote hasn't been redeployed yet.
        ko: app_vote를 아직 다시 배포하지 않았어요.
