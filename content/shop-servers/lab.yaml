# yaml-language-server: $schema=../../public/schemas/lesson.json
number: 30
minutes: 10
project: {}
hosts: [swarm-manager, swarm-worker1, swarm-worker2, { name: office, address: 192.168.99.107 }]
swarm: []
setup:
  - host: office
    run: docker run -d --name orders --restart always -p 5432:5432 -e POSTGRES_HOST_AUTH_METHOD=trust postgres:16
  - docker run -d --name shop -p 80:80 -e DB_HOST=192.168.99.107 demo/shop:1.0
  - sleep 15
  - visitors: 80

steps:
  survive:
    own: true
    diagram: replicas
    checks:
      - id: server
        taughtIn: [first-swarm, service-modes, node-failure]
        drill:
          expect: Little Teapot
          orders: /api/orders
          noticed: 25
          best: 0
          each: node
          # A database with a volume can only wait for its server.
          except: '@shop_db'
          events:
            - title: { en: '{host} loses power', ko: '{host}의 전원이 꺼져요' }
              power: off
              host: '*'
              wait: 25s
      - { id: service, service: shop, running: all, taughtIn: [first-swarm, services-and-tasks] }
      - id: serving
        taughtIn: [first-swarm, services-and-tasks]
        all:
          - { service: shop, repository: demo/shop }
          - { service: shop, reachable-on: 80 }
    solution:
      - docker swarm init --advertise-addr 192.168.99.101
      - { host: swarm-worker1, run: 'docker swarm join --token {worker-token} 192.168.99.101:2377' }
      - { host: swarm-worker2, run: 'docker swarm join --token {worker-token} 192.168.99.101:2377' }
      - docker rm -f shop
      - docker service create --name shop --replicas 3 -p 80:80 -e DB_HOST=192.168.99.107 demo/shop:1.0
      - drills: run
