# yaml-language-server: $schema=../../public/schemas/lesson-tests.json
release:
  alternatives:
    # A global service that stops each task first, with the default intervals of a health check
    - - file: /root/shop/stack.yml
        content: |
          services:
            web:
              image: demo/shop:1.0
              ports: ['80:80']
              environment: [DB_HOST=192.168.99.107]
              healthcheck: { test: [CMD, wget, --spider, 'http://localhost/'] }
              deploy:
                mode: global
                update_config: { failure_action: rollback }
      - docker service rm shop
      - docker stack deploy -d --prune -c shop/stack.yml shop
      - drills: run
    # A cautious rollout, which takes more than three minutes
    - - { file: /root/shop/stack.yml, from: solution/stack.yml }
      - "sed -i 's/^        order: .*/&\\n        delay: 60s\\n        monitor: 90s/' shop/stack.yml"
      - docker service rm shop
      - docker stack deploy -d --prune -c shop/stack.yml shop
      - drills: run
  nearMisses:
    # No health check
    - actions:
        - { file: /root/shop/stack.yml, from: solution/stack.yml }
        - "sed -i '/healthcheck/,/start_period/d' shop/stack.yml"
        - docker service rm shop
        - docker stack deploy -d --prune -c shop/stack.yml shop
        - drills: run
      unmet: good
    # The failed update only pauses
    - actions:
        - { file: /root/shop/stack.yml, from: solution/stack.yml }
        - sed -i '/failure_action/d' shop/stack.yml
        - docker service rm shop
        - docker stack deploy -d --prune -c shop/stack.yml shop
        - drills: run
      unmet: bad
    # A health check that only waits
    - actions:
        - { file: /root/shop/stack.yml, from: solution/stack.yml }
        - "sed -i 's/test: .*/test: sleep 6/' shop/stack.yml"
        - docker service rm shop
        - docker stack deploy -d --prune -c shop/stack.yml shop
        - drills: run
      unmet: bad
    # All tasks stop at once
    - actions:
        - { file: /root/shop/stack.yml, from: solution/stack.yml }
        - "sed -i 's/order: start-first/parallelism: 0/' shop/stack.yml"
        - docker service rm shop
        - docker stack deploy -d --prune -c shop/stack.yml shop
        - drills: run
      unmet: good
    # Every task is on one server
    - actions:
        - { file: /root/shop/stack.yml, from: solution/stack.yml }
        - "sed -i 's/^      replicas: 3/&\\n      placement: { constraints: [node.hostname == swarm-worker2] }/' shop/stack.yml"
        - docker service rm shop
        - docker stack deploy -d --prune -c shop/stack.yml shop
        - drills: run
      unmet: server
    # No database
    - actions:
        - { file: /root/shop/stack.yml, from: solution/stack.yml }
        - "sed -i '/environment/,/DB_HOST/d' shop/stack.yml"
        - docker service rm shop
        - docker stack deploy -d --prune -c shop/stack.yml shop
        - drills: run
      unmet: server
    # The old service still has the port
    - actions:
        - { file: /root/shop/stack.yml, from: solution/stack.yml }
        - docker stack deploy -d --prune -c shop/stack.yml shop
        - drills: run
      unmet: stack
    # The stack has another port, and the old service still serves the customers
    - actions:
        - { file: /root/shop/stack.yml, from: solution/stack.yml }
        - sed -i 's/80:80/8080:80/' shop/stack.yml
        - docker stack deploy -d --prune -c shop/stack.yml shop
        - drills: run
      unmet: bad
      message:
        en: 'The old service shop is still there. Remove it, and give its port to the stack.'
        ko: '기존 서비스 shop이 아직 남아 있어요. 지우고 그 포트를 스택에 넘기세요.'
    # The customers are served by a service that the releases don't reach
    - actions:
        - { file: /root/shop/stack.yml, from: solution/stack.yml }
        - sed -i 's/80:80/8080:80/' shop/stack.yml
        - docker service rm shop
        - docker service create -d --name spare --replicas 3 -p 80:80 -e DB_HOST=192.168.99.107 demo/shop:1.0
        - docker stack deploy -d --prune -c shop/stack.yml shop
        - drills: run
      unmet: good
      message:
        en: 'After the release, customers got Little Teapot 1.0. Something other than shop_web is serving them.'
        ko: '배포한 뒤에도 고객에게 Little Teapot 1.0이 보였어요. shop_web이 아닌 무언가가 응답하고 있어요.'
    # The saved file is sound, but the shop that was deployed before it is down
    - actions:
        - { file: /root/shop/stack.yml, from: solution/stack.yml }
        - docker service rm shop
        - sed 's/wget -qO-/curl/' shop/stack.yml | docker stack deploy -d -c - shop
        - sleep 10
        - drills: run
      unmet: good
  expects:
    - run: curl -s -d Mug 192.168.99.101/api/orders
      stdout: Saved Mug
    - run: curl -s 192.168.99.103/api/orders
      stdout: Mug
