# yaml-language-server: $schema=../../public/schemas/lesson-tests.json
move:
  alternatives:
    # A bind mount, a node label, and a secret and a config made by hand
    - - echo oolong-at-five | docker secret create pw -
      - docker config create catalog shop/products.txt
      - docker node update --label-add disk=mirrored swarm-worker2
      - ssh swarm-worker2 mkdir -p /srv/orders
      - file: /root/shop/stack.yml
        content: |
          services:
            web:
              image: demo/shop:1.1
              ports: ['80:80']
              environment: [DB_HOST=shop_db, DB_USER=shop, DB_PASSWORD_FILE=/run/secrets/pw]
              secrets: [pw]
              configs: [{ source: catalog, target: /etc/shop/products.txt }]
              healthcheck: { test: 'wget -qO- 127.0.0.1/health', interval: 3s, start_period: 15s }
              deploy: { replicas: 2, update_config: { failure_action: rollback } }
            db:
              image: postgres:15-alpine
              environment: [POSTGRES_USER=shop, POSTGRES_PASSWORD_FILE=/run/secrets/pw]
              secrets: [pw]
              volumes: ['/srv/orders:/var/lib/postgresql/data']
              deploy: { placement: { constraints: [node.labels.disk == mirrored] } }
          secrets: { pw: { external: true } }
          configs: { catalog: { external: true } }
      - docker stack deploy -d --prune -c shop/stack.yml shop
      - drills: run
  nearMisses:
    # The shop isn't given its secret, so Swarm rolls the change back
    - actions:
        - { file: /root/shop/stack.yml, from: solution/stack.yml }
        - { file: /root/shop/db_password.txt, from: solution/db_password.txt }
        - "sed -i '0,/secrets: .db_password./{//d}' shop/stack.yml"
        - drills: run
      unmet: reboot
      message:
        en: "Swarm rolled back your change to shop_web, so what's in your file couldn't be tested."
        ko: '새 태스크가 실패해서 스웜이 shop_web의 변경을 롤백했어요. 파일에 적은 내용은 테스트하지 못했어요.'
    # An earlier promise is broken
    - actions:
        - { file: /root/shop/stack.yml, from: solution/stack.yml }
        - { file: /root/shop/db_password.txt, from: solution/db_password.txt }
        - sed -i /failure_action/d shop/stack.yml
        - drills: run
      unmet: bad
    # The password is in a config too
    - actions:
        - { file: /root/shop/stack.yml, from: solution/stack.yml }
        - { file: /root/shop/db_password.txt, from: solution/db_password.txt }
        - docker config create password shop/db_password.txt
        - drills: run
      unmet: hidden
    # No volume
    - actions:
        - { file: /root/shop/stack.yml, from: solution/stack.yml }
        - { file: /root/shop/db_password.txt, from: solution/db_password.txt }
        - sed -i '/postgresql.data/d' shop/stack.yml
        - docker stack deploy -d --prune -c shop/stack.yml shop
        - drills: run
      unmet: reboot
    # The database may move away from its volume
    - actions:
        - { file: /root/shop/stack.yml, from: solution/stack.yml }
        - { file: /root/shop/db_password.txt, from: solution/db_password.txt }
        - docker stack deploy -d --prune -c shop/stack.yml shop
        - sleep 30
        - sed -i 's/node.hostname == swarm-worker2/node.role == worker/' shop/stack.yml
        - docker stack deploy -d --prune -c shop/stack.yml shop
        - drills: run
      unmet: reboot
    # The shop still uses the office PC
    - actions:
        - { file: /root/shop/stack.yml, from: solution/stack.yml }
        - { file: /root/shop/db_password.txt, from: solution/db_password.txt }
        - "sed -i 's/DB_HOST: db/DB_HOST: 192.168.99.107/' shop/stack.yml"
        - docker stack deploy -d --prune -c shop/stack.yml shop
        - drills: run
      unmet: office
    # The password is in a variable
    - actions:
        - { file: /root/shop/stack.yml, from: solution/stack.yml }
        - { file: /root/shop/db_password.txt, from: solution/db_password.txt }
        - "sed -i 's/PASSWORD_FILE: .*/PASSWORD: oolong/' shop/stack.yml"
        - docker stack deploy -d --prune -c shop/stack.yml shop
        - drills: run
      unmet: hidden
    # An update would run two databases
    - actions:
        - { file: /root/shop/stack.yml, from: solution/stack.yml }
        - { file: /root/shop/db_password.txt, from: solution/db_password.txt }
        - "sed -i 's/^      placement:/      update_config: { order: start-first }\\n&/' shop/stack.yml"
        - docker stack deploy -d --prune -c shop/stack.yml shop
        - drills: run
      unmet: alone
    # No password at all
    - actions:
        - { file: /root/shop/stack.yml, from: solution/stack.yml }
        - { file: /root/shop/db_password.txt, from: solution/db_password.txt }
        - "sed -i 's/POSTGRES_PASSWORD_FILE: .*/POSTGRES_HOST_AUTH_METHOD: trust/' shop/stack.yml"
        - docker stack deploy -d --prune -c shop/stack.yml shop
        - drills: run
      unmet: password
    # The shop doesn't find its list of products
    - actions:
        - { file: /root/shop/stack.yml, from: solution/stack.yml }
        - { file: /root/shop/db_password.txt, from: solution/db_password.txt }
        - "sed -i 's,/etc/shop/,/,' shop/stack.yml"
        - docker stack deploy -d --prune -c shop/stack.yml shop
        - drills: run
      unmet: tea
    - actions:
        - { file: /root/shop/stack.yml, from: solution/stack.yml }
        - { file: /root/shop/db_password.txt, from: solution/db_password.txt }
        - "sed -i 's/DB_HOST: db/&\\n      DB_PASS: replace-me-outside-the-lab/' shop/stack.yml"
        - drills: run
      unmet: variables
  expects:
    - run: curl -s -d Mug 192.168.99.101/api/orders
      stdout: Saved Mug
    - run: curl -s 192.168.99.103/api/orders
      stdout: Mug
    - run: curl -s 192.168.99.101
      stdout: Green tea
