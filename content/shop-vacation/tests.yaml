# yaml-language-server: $schema=../../public/schemas/lesson-tests.json
prepare:
  alternatives:
    # The workers become managers, and the small servers stay unused
    - - { file: /root/shop/stack.yml, from: solution/stack.yml }
      - docker node promote swarm-worker1 swarm-worker2
      - docker stack deploy -d --prune -c shop/stack.yml shop
      - drills: run
    # Nothing runs on the noisy manager, which is our best result
    - - { file: /root/shop/stack.yml, from: solution/stack.yml }
      - docker node promote swarm-worker1 swarm-worker2; docker node update --availability drain swarm-manager
      - docker stack deploy --detach=false --prune -c shop/stack.yml shop
      - drills: run
    # A task on every node
    - - { file: /root/shop/stack.yml, from: solution/stack.yml }
      - "sed -i '0,/replicas: 3/s//mode: global/' shop/stack.yml"
      - docker node promote swarm-worker1 swarm-worker2; docker service rm shop_web
      - docker stack deploy --detach=false --prune -c shop/stack.yml shop
      - drills: run
    # A label keeps the shop off the small servers
    - - { file: /root/shop/stack.yml, from: solution/stack.yml }
      - { host: swarm-manager2, run: 'docker swarm join --token {manager-token} 192.168.99.101:2377' }
      - { host: swarm-manager3, run: 'docker swarm join --token {manager-token} 192.168.99.101:2377' }
      - for n in 2 3; do docker node update --label-add size=small swarm-manager$n; done
      - "sed -i 's/^      replicas: 3/&\\n      placement: { constraints: [node.labels.size != small] }/' shop/stack.yml"
      - docker stack deploy -d --prune -c shop/stack.yml shop
      - drills: run
    # A limit on restarts that only counts recent ones
    - - { file: /root/shop/stack.yml, from: solution/stack.yml }
      - "sed -i 's/^      replicas: 3/&\\n      restart_policy: { max_attempts: 3, window: 2m }/' shop/stack.yml"
      - docker node promote swarm-worker1 swarm-worker2
      - docker stack deploy -d --prune -c shop/stack.yml shop
      - drills: run
    # A long window, with enough attempts for one restart an hour
    - - { file: /root/shop/stack.yml, from: solution/stack.yml }
      - "sed -i 's/^      replicas: 3/&\\n      restart_policy: { max_attempts: 24, window: 24h }/' shop/stack.yml"
      - docker node promote swarm-worker1 swarm-worker2
      - docker stack deploy -d --prune -c shop/stack.yml shop
      - drills: run
  nearMisses:
    # Two managers, which is no better than one
    - actions:
        - { file: /root/shop/stack.yml, from: solution/stack.yml }
        - {
            host: swarm-manager2,
            run: 'docker swarm join --availability drain --token {manager-token} 192.168.99.101:2377',
          }
        - docker stack deploy -d --prune -c shop/stack.yml shop
        - drills: run
      unmet: manager
    # The small servers take tasks
    - actions:
        - { file: /root/shop/stack.yml, from: solution/stack.yml }
        - { host: swarm-manager2, run: 'docker swarm join --token {manager-token} 192.168.99.101:2377' }
        - { host: swarm-manager3, run: 'docker swarm join --token {manager-token} 192.168.99.101:2377' }
        - docker stack deploy -d --prune -c shop/stack.yml shop
        - drills: run
      unmet: small
    # They join as workers
    - actions:
        - { file: /root/shop/stack.yml, from: solution/stack.yml }
        - {
            host: swarm-manager2,
            run: 'docker swarm join --availability drain --token {worker-token} 192.168.99.101:2377',
          }
        - {
            host: swarm-manager3,
            run: 'docker swarm join --availability drain --token {worker-token} 192.168.99.101:2377',
          }
        - docker stack deploy -d --prune -c shop/stack.yml shop
        - drills: run
      unmet: manager
    # A limit that is more than a server has
    - actions:
        - { file: /root/shop/stack.yml, from: solution/stack.yml }
        - sed -i 's/128M/128G/' shop/stack.yml
        - {
            host: swarm-manager2,
            run: 'docker swarm join --availability drain --token {manager-token} 192.168.99.101:2377',
          }
        - {
            host: swarm-manager3,
            run: 'docker swarm join --availability drain --token {manager-token} 192.168.99.101:2377',
          }
        - docker stack deploy -d --prune -c shop/stack.yml shop
        - drills: run
      unmet: leak
    # The limits are set by hand, so the next deployment removes them
    - actions:
        - docker node promote swarm-worker1 swarm-worker2
        - for each in web pay; do docker service update -d --limit-memory 256M shop_$each; done
        - drills: run
      unmet: leak
    # A task that reaches its limit stays dead
    - actions:
        - { file: /root/shop/stack.yml, from: solution/stack.yml }
        - "sed -i 's/^      replicas: 3/&\\n      restart_policy: { condition: none }/' shop/stack.yml"
        - docker node promote swarm-worker1 swarm-worker2
        - docker stack deploy -d --prune -c shop/stack.yml shop
        - drills: run
      unmet: leak
    # The leak uses up the restarts
    - actions:
        - { file: /root/shop/stack.yml, from: solution/stack.yml }
        - "sed -i 's/^      replicas: 3/&\\n      restart_policy: { max_attempts: 3 }/' shop/stack.yml"
        - docker node promote swarm-worker1 swarm-worker2
        - docker stack deploy -d --prune -c shop/stack.yml shop
        - drills: run
      unmet: restarts
    # The window is so long that the leak still uses them up
    - actions:
        - { file: /root/shop/stack.yml, from: solution/stack.yml }
        - "sed -i 's/^      replicas: 3/&\\n      restart_policy: { max_attempts: 3, window: 24h }/' shop/stack.yml"
        - docker node promote swarm-worker1 swarm-worker2
        - docker stack deploy -d --prune -c shop/stack.yml shop
        - drills: run
      unmet: restarts
    # Reservations instead of limits
    - actions:
        - { file: /root/shop/stack.yml, from: solution/stack.yml }
        - sed -i 's/limits/reservations/' shop/stack.yml
        - {
            host: swarm-manager2,
            run: 'docker swarm join --availability drain --token {manager-token} 192.168.99.101:2377',
          }
        - {
            host: swarm-manager3,
            run: 'docker swarm join --availability drain --token {manager-token} 192.168.99.101:2377',
          }
        - docker stack deploy -d --prune -c shop/stack.yml shop
        - drills: run
      unmet: leak
  expects:
    - run: curl -s -d Mug 192.168.99.101/api/orders
      stdout: Saved Mug
    - run: curl -s 192.168.99.103/api/orders
      stdout: Mug
