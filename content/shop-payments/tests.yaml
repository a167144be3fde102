# yaml-language-server: $schema=../../public/schemas/lesson-tests.json
connect:
  alternatives:
    # A global service with an alias on an internal network, while the database stays on the default one
    - - { file: /root/shop/stack.yml, from: solution/stack.yml }
      - "sed -i '/networks: .data.$/d; /^  data:/d; s/data, payments/default, payments/; s,http://pay,http://cards/,' shop/stack.yml"
      - "sed -i 's/networks: .payments./networks: { payments: { aliases: [cards] } }/; s/^  payments:/  payments: { internal: true }/' shop/stack.yml"
      - "sed -i '/demo.pay/,$s/replicas: 3/mode: global/' shop/stack.yml"
      - docker stack deploy -d --prune -c shop/stack.yml shop
      - drills: run
  nearMisses:
    # The payment service has the password in a variable
    - actions:
        - { file: /root/shop/stack.yml, from: solution/stack.yml }
        - 'sed -i "s/^    image: demo.pay.*/&\n    environment: [KEY=$(cat shop/db_password.txt)]/" shop/stack.yml'
        - drills: run
      unmet: bare
    # Another service passes strangers' requests on
    - actions:
        - { file: /root/shop/stack.yml, from: solution/stack.yml }
        - docker stack deploy --detach=false --prune -c shop/stack.yml shop
        - echo 'server { location /debug { proxy_pass http://pay; } }' | docker config create relay -
        - docker service create --name relay --network shop_payments -p 8080:80 --config src=relay,target=/etc/nginx/conf.d/default.conf nginx
        - drills: run
      unmet: closed
    # Everything on one network
    - actions:
        - { file: /root/shop/stack.yml, from: solution/stack.yml }
        - "sed -i 's/networks: .payments./networks: [data]/' shop/stack.yml"
        - docker stack deploy -d --prune -c shop/stack.yml shop
        - drills: run
      unmet: isolated
    # The shop can no longer reach its database
    - actions:
        - { file: /root/shop/stack.yml, from: solution/stack.yml }
        - "sed -i 's/data, payments/payments/' shop/stack.yml"
        - docker stack deploy -d --prune -c shop/stack.yml shop
        - drills: run
      unmet: cards
    # The shop goes through a published port
    - actions:
        - { file: /root/shop/stack.yml, from: solution/stack.yml }
        - 'sed -i ''s/networks: .payments./ports: ["8081:80"]/; s,http://pay,http://192.168.99.101:8081,'' shop/stack.yml'
        - docker stack deploy -d --prune -c shop/stack.yml shop
        - drills: run
      unmet: closed
    # The running services are apart, but the saved file would join them
    - actions:
        - { file: /root/shop/stack.yml, from: solution/stack.yml }
        - docker stack deploy -d --prune -c shop/stack.yml shop
        - "sed -i 's/networks: .payments./networks: [payments, data]/' shop/stack.yml"
        - drills: run
      unmet: isolated
    # The shop approves its own payments
    - actions:
        - { file: /root/shop/stack.yml, from: solution/stack.yml }
        - "sed -i 's,http://pay,http://127.0.0.1/health,' shop/stack.yml"
        - docker stack deploy -d --prune -c shop/stack.yml shop
        - drills: run
      unmet: cards
    # The payment service gets the password
    - actions:
        - { file: /root/shop/stack.yml, from: solution/stack.yml }
        - "sed -i 's/^    image: demo.pay.*/&\\n    secrets: [db_password]/' shop/stack.yml"
        - docker stack deploy -d --prune -c shop/stack.yml shop
        - drills: run
      unmet: bare
    # A single task of the payment service
    - actions:
        - { file: /root/shop/stack.yml, from: solution/stack.yml }
        - "sed -i '/demo.pay/,$s/replicas: 3/replicas: 1/' shop/stack.yml"
        - docker stack deploy -d --prune -c shop/stack.yml shop
        - drills: run
      unmet: replaced
  expects:
    - run: curl -s -d Mug 192.168.99.101/api/orders
      stdout: Saved Mug
    - run: curl -s 192.168.99.103/api/orders
      stdout: Mug
    - run: curl -s 192.168.99.101
      stdout: Pay by card
