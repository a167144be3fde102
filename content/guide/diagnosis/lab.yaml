# yaml-language-server: $schema=../../../public/schemas/lesson.json
minutes: 8

setup:
  - docker network create -d overlay shop
  - docker service create -d --name db --network shop redis:7
  - docker service create -d --name api --network shop -p 8080:80 -e DB=db:6379 demo/api:1
  - until: { service: api, running: 1 }
  - sleep 10; docker service update -d --env-add DB=db:6380 api
  - sleep 15

steps:
  outside:
    diagram: replicas
    diagnosis: true
    checks:
      - question: outside
      - { id: looked, printed: api.1, by: [docker service ps api, docker node ps] }

  inside:
    diagram: replicas
    diagnosis: true
    checks:
      - question: inside
      - id: looked
        printed: '6380'
        by: [docker service logs, docker logs, docker service inspect api, docker container inspect, env, printenv]

  one-change:
    diagram: replicas
    checks:
      - { service: api, running: 1 }
      - { port: 8080, status: 200 }
