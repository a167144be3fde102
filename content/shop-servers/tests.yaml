# yaml-language-server: $schema=../../public/schemas/lesson-tests.json
survive:
  alternatives:
    # One task on every node
    - - docker swarm init --advertise-addr 192.168.99.101
      - { host: swarm-worker1, run: 'docker swarm join --token {worker-token} 192.168.99.101:2377' }
      - { host: swarm-worker2, run: 'docker swarm join --token {worker-token} 192.168.99.101:2377' }
      - docker rm -f shop
      - docker service create --name shop --mode global -p 80:80 -e DB_HOST=192.168.99.107 demo/shop:1.0
      - drills: run
    # Without the routing mesh, which is our best result
    - - docker swarm init --advertise-addr 192.168.99.101
      - { host: swarm-worker1, run: 'docker swarm join --token {worker-token} 192.168.99.101:2377' }
      - { host: swarm-worker2, run: 'docker swarm join --token {worker-token} 192.168.99.101:2377' }
      - docker rm -f shop
      - docker service create --name shop --mode global -p mode=host,published=80,target=80 -e DB_HOST=192.168.99.107 demo/shop:1.0
      - drills: run
    # The fewest replicas that will do
    - - docker swarm init --advertise-addr 192.168.99.101
      - { host: swarm-worker1, run: 'docker swarm join --token {worker-token} 192.168.99.101:2377' }
      - { host: swarm-worker2, run: 'docker swarm join --token {worker-token} 192.168.99.101:2377' }
      - docker rm -f shop
      - docker service create --name shop --replicas 2 -p 80:80 -e DB_HOST=192.168.99.107 demo/shop:1.0
      - drills: run
  nearMisses:
    # Plain containers serve the customers, beside a service in name only
    - actions:
        - docker swarm init
        - docker service create --name shop alpine sleep 1d
        - for h in 1 2; do ssh swarm-worker$h docker run -d -p 80:80 -e DB_HOST=192.168.99.107 demo/shop:1.0; done
        - drills: run
      unmet: serving
    # Each replica keeps its own orders
    - actions:
        - docker swarm init --advertise-addr 192.168.99.101
        - { host: swarm-worker1, run: 'docker swarm join --token {worker-token} 192.168.99.101:2377' }
        - { host: swarm-worker2, run: 'docker swarm join --token {worker-token} 192.168.99.101:2377' }
        - docker rm -f shop
        - docker service create --name shop --replicas 3 -p 80:80 demo/shop:1.0
        - drills: run
      unmet: server
    # A mistyped address of the database
    - actions:
        - docker swarm init
        - docker rm -f shop
        - docker service create --name shop -p 80:80 -e DB_HOST=192.168.99.102 demo/shop:1.0
        - drills: run
      unmet: server
      message:
        en: 'Even before anything went wrong, customers got an error page: 500 database at 192.168.99.102: connection refused'
        ko: '장애를 일으키기도 전에 고객이 오류 페이지를 받았어요: 500 database at 192.168.99.102: connection refused'
    # The single container
    - actions:
        - drills: run
      unmet: server
    # One replica, which takes too long to replace
    - actions:
        - docker swarm init --advertise-addr 192.168.99.101
        - { host: swarm-worker1, run: 'docker swarm join --token {worker-token} 192.168.99.101:2377' }
        - { host: swarm-worker2, run: 'docker swarm join --token {worker-token} 192.168.99.101:2377' }
        - docker rm -f shop
        - docker service create --name shop --constraint node.role==worker -p 80:80 -e DB_HOST=192.168.99.107 demo/shop:1.0
        - drills: run
      unmet: server
    # Three replicas on one server
    - actions:
        - docker swarm init
        - docker rm -f shop
        - docker service create --name shop --replicas 3 -p 80:80 -e DB_HOST=192.168.99.107 demo/shop:1.0
        - drills: run
      unmet: server
    # Another web server in place of the shop
    - actions:
        - docker swarm init --advertise-addr 192.168.99.101
        - { host: swarm-worker1, run: 'docker swarm join --token {worker-token} 192.168.99.101:2377' }
        - { host: swarm-worker2, run: 'docker swarm join --token {worker-token} 192.168.99.101:2377' }
        - docker rm -f shop
        - docker service create --name shop --replicas 3 -p 80:80 nginx
        - drills: run
      unmet: server
    # A port that customers don't use
    - actions:
        - docker swarm init --advertise-addr 192.168.99.101
        - { host: swarm-worker1, run: 'docker swarm join --token {worker-token} 192.168.99.101:2377' }
        - { host: swarm-worker2, run: 'docker swarm join --token {worker-token} 192.168.99.101:2377' }
        - docker rm -f shop
        - docker service create --name shop --replicas 3 -p 8080:80 -e DB_HOST=192.168.99.107 demo/shop:1.0
        - drills: run
      unmet: server
  expects:
    - run: curl -s -d Mug 192.168.99.101/api/orders
      stdout: Saved Mug
    - run: curl -s 192.168.99.103/api/orders
      stdout: Mug
