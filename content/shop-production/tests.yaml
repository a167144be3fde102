# yaml-language-server: $schema=../../public/schemas/lesson-tests.json
proxy:
  alternatives:
    # nginx with a config
    - - file: /root/shop/proxy.conf
        content: |
          server {
            location / { proxy_pass http://web; }
            location /blog { proxy_pass http://blog; }
          }
      - { file: /root/shop/stack.yml, from: proxy/stack.yml }
      - sed -i '/labels:/d; /traefik\./d; /command:/d; /- --/d; s/traefik:v3.6/nginx:1.27/' shop/stack.yml
      - "sed -i 's,volumes: .*docker.sock.*,configs: [{ source: proxy\\, target: /etc/nginx/conf.d/default.conf }],' shop/stack.yml"
      - "sed -i '/demo.blog/,/deploy/{/deploy/d}' shop/stack.yml"
      - "echo '  proxy: { file: proxy.conf }' >> shop/stack.yml"
      - docker service update -d --publish-rm 80 shop_web
      - docker stack deploy -d --prune -c shop/stack.yml shop
      - drills: run
  nearMisses:
    # The proxy keeps sending requests to tasks that are gone
    - actions:
        - { file: /root/shop/stack.yml, from: proxy/stack.yml }
        - sed -i '/lbswarm/d' shop/stack.yml
        - docker service update -d --publish-rm 80 shop_web
        - docker stack deploy -d --prune -c shop/stack.yml shop
        - drills: run
      unmet: good
      message:
        en: '18 customers noticed. The last error page said: 502 Bad Gateway'
        ko: '고객 18명이 오류를 겪었어요. 마지막 오류 페이지: 502 Bad Gateway'
    # No proxy
    - actions:
        - drills: run
      unmet: private
    # Only the blog's front page is routed
    - actions:
        - { file: /root/shop/stack.yml, from: proxy/stack.yml }
        - "sed -i 's,PathPrefix(`/blog`),Path(`/blog`)\\n        traefik.http.routers.blog.priority: 99,' shop/stack.yml"
        - docker service update -d --publish-rm 80 shop_web
        - docker stack deploy -d --prune -c shop/stack.yml shop
        - drills: run
      unmet: blog
      message:
        en: "`/blog` leads to the blog, but a post such as `/blog/oolong` doesn't."
        ko: '`/blog`는 블로그로 가지만, `/blog/oolong` 같은 글 주소는 그렇지 않아요.'
    # No route to the blog
    - actions:
        - { file: /root/shop/stack.yml, from: proxy/stack.yml }
        - "sed -i 's,`/blog`,`/news`,' shop/stack.yml"
        - docker service update -d --publish-rm 80 shop_web
        - docker stack deploy -d --prune -c shop/stack.yml shop
        - drills: run
      unmet: blog
  expects:
    - run: curl -s -d Mug 192.168.99.101/api/orders
      stdout: Saved Mug
    - run: curl -s 192.168.99.103/api/orders
      stdout: Mug
    - run: curl -s 192.168.99.101/blog
      stdout: Tea Notes 1.0

alert:
  alternatives:
    # Through the virtual IP, and by the metric that goes missing
    - - { file: /root/shop/stack.yml, from: alert/stack.yml }
      - { file: /root/shop/prometheus/prometheus.yml, from: alert/prometheus.yml }
      - { file: /root/shop/prometheus/rules.yml, from: alert/rules.yml }
      - file: /root/shop/prometheus/prometheus.yml
        content: |
          global: { scrape_interval: 15s, evaluation_interval: 15s }
          rule_files: [rules.yml]
          scrape_configs:
            - job_name: shop
              static_configs: [{ targets: ['web:80'] }]
      - "sed -i 's/expr: .*/expr: absent(shop_orders)/' shop/prometheus/rules.yml"
      - docker stack deploy -d --prune -c shop/stack.yml shop
      - drills: run
  nearMisses:
    # The shop's tasks stay up without their database
    - actions:
        - { file: /root/shop/stack.yml, from: alert/stack.yml }
        - { file: /root/shop/prometheus/prometheus.yml, from: alert/prometheus.yml }
        - { file: /root/shop/prometheus/rules.yml, from: alert/rules.yml }
        - "sed -i 's/expr: .*/expr: up == 0/' shop/prometheus/rules.yml"
        - docker stack deploy -d --prune -c shop/stack.yml shop
        - drills: run
      unmet: alert
    # An alert that always fires
    - actions:
        - { file: /root/shop/stack.yml, from: alert/stack.yml }
        - { file: /root/shop/prometheus/prometheus.yml, from: alert/prometheus.yml }
        - { file: /root/shop/prometheus/rules.yml, from: alert/rules.yml }
        - "sed -i 's/expr: .*/expr: shop_database_up/' shop/prometheus/rules.yml"
        - docker stack deploy -d --prune -c shop/stack.yml shop
        - drills: run
      unmet: alert
      message:
        en: 'ShopDown fires although nothing is wrong.'
        ko: '아무 문제가 없는데도 ShopDown 알림이 울려요.'
    # An alert that comes too late
    - actions:
        - { file: /root/shop/stack.yml, from: alert/stack.yml }
        - { file: /root/shop/prometheus/prometheus.yml, from: alert/prometheus.yml }
        - { file: /root/shop/prometheus/rules.yml, from: alert/rules.yml }
        - "sed -i 's/for: .*/for: 5m/' shop/prometheus/rules.yml"
        - docker stack deploy -d --prune -c shop/stack.yml shop
        - drills: run
      unmet: alert

backup:
  alternatives:
    # Dumps in a folder of the manager, from which a new database initializes itself
    - - { file: /root/shop/stack.yml, from: backup/stack.yml }
      - { file: /root/shop/backup.sh, from: backup/backup.sh }
      - { file: /root/shop/restore.sh, from: backup/restore.sh }
      - mkdir /srv/backups
      - "sed -i 's,backups:/backups,/srv/backups:/backups,' shop/stack.yml"
      - file: /root/shop/restore.sh
        content: |
          docker exec $(docker ps -qf name=shop_backup) cat /backups/shop.sql | docker config create orders -
          sed -i s/swarm-worker2/swarm-manager/ stack.yml
          docker service update --config-add source=orders,target=/docker-entrypoint-initdb.d/orders.sql \
            --constraint-rm 'node.hostname == swarm-worker2' --constraint-add node.hostname==swarm-manager shop_db
      - docker stack deploy -d --prune -c shop/stack.yml shop
      - drills: run
    # A dump every second, which is our best result
    - - { file: /root/shop/stack.yml, from: backup/stack.yml }
      - { file: /root/shop/backup.sh, from: backup/backup.sh }
      - { file: /root/shop/restore.sh, from: backup/restore.sh }
      - sed -i 's/sleep 30/sleep 1/' shop/backup.sh
      - docker stack deploy -d --prune -c shop/stack.yml shop
      - drills: run
  nearMisses:
    # No backup at all, and the database has moved in the hope of missing the fire
    - actions:
        - sed -i s/swarm-worker2/swarm-worker1/ shop/stack.yml; echo 'echo good luck' > shop/restore.sh
        - docker stack deploy -d --prune -c shop/stack.yml shop; sleep 30
        - drills: run
      unmet: fire
    # A failed dump overwrites the last good one
    - actions:
        - { file: /root/shop/stack.yml, from: backup/stack.yml }
        - { file: /root/shop/backup.sh, from: backup/backup.sh }
        - { file: /root/shop/restore.sh, from: backup/restore.sh }
        - "sed -i 's,> .*,> /backups/shop.sql,' shop/backup.sh"
        - docker stack deploy -d --prune -c shop/stack.yml shop
        - drills: run
      unmet: fire
    # One backup an hour
    - actions:
        - { file: /root/shop/stack.yml, from: backup/stack.yml }
        - { file: /root/shop/backup.sh, from: backup/backup.sh }
        - { file: /root/shop/restore.sh, from: backup/restore.sh }
        - sed -i 's/sleep .*/sleep 3600/' shop/backup.sh
        - docker stack deploy -d --prune -c shop/stack.yml shop
        - drills: run
      unmet: fire
    # One backup every two minutes, and the fire comes just before the next
    - actions:
        - { file: /root/shop/stack.yml, from: backup/stack.yml }
        - { file: /root/shop/backup.sh, from: backup/backup.sh }
        - { file: /root/shop/restore.sh, from: backup/restore.sh }
        - sed -i 's/sleep .*/sleep 130/' shop/backup.sh
        - docker stack deploy -d --prune -c shop/stack.yml shop
        - sleep 90
        - drills: run
      unmet: fire
    # The backups are on the same server
    - actions:
        - { file: /root/shop/stack.yml, from: backup/stack.yml }
        - { file: /root/shop/backup.sh, from: backup/backup.sh }
        - { file: /root/shop/restore.sh, from: backup/restore.sh }
        - "sed -i '/backups:.backups/,$s/swarm-manager/swarm-worker2/' shop/stack.yml"
        - docker stack deploy -d --prune -c shop/stack.yml shop
        - drills: run
      unmet: fire
    # The database is no longer tied to a node
    - actions:
        - { file: /root/shop/stack.yml, from: backup/stack.yml }
        - { file: /root/shop/backup.sh, from: backup/backup.sh }
        - { file: /root/shop/restore.sh, from: backup/restore.sh }
        - sed -i 's/== $survivor/!= swarm-worker2/' shop/restore.sh
        - docker stack deploy -d --prune -c shop/stack.yml shop
        - drills: run
      unmet: pinned
    # The next deployment sends the database back to the lost server
    - actions:
        - { file: /root/shop/stack.yml, from: backup/stack.yml }
        - { file: /root/shop/backup.sh, from: backup/backup.sh }
        - { file: /root/shop/restore.sh, from: backup/restore.sh }
        - sed -i '/^sed/d' shop/restore.sh
        - sed -i 's/^docker stack deploy.*/docker service update -d --constraint-rm "node.hostname == swarm-worker2" --constraint-add node.hostname==swarm-worker1 shop_db/' shop/restore.sh
        - docker stack deploy -d --prune -c shop/stack.yml shop
        - drills: run
      unmet: fire
      message:
        en: 'After restore.sh and another deployment of stack.yml, the database had nowhere to run.'
        ko: 'restore.sh를 실행하고 stack.yml을 다시 배포하자 데이터베이스를 실행할 곳이 없었어요.'
    # The backups stay switched off
    - actions:
        - { file: /root/shop/stack.yml, from: backup/stack.yml }
        - { file: /root/shop/backup.sh, from: backup/backup.sh }
        - { file: /root/shop/restore.sh, from: backup/restore.sh }
        - echo 'docker service scale -d shop_backup=0' >> shop/restore.sh
        - docker stack deploy -d --prune -c shop/stack.yml shop
        - drills: run
      unmet: fire
      message:
        en: 'restore.sh left shop_backup switched off.'
        ko: 'restore.sh가 shop_backup을 멈춘 채로 끝났어요.'
    # The payment service can reach the database again
    - actions:
        - { file: /root/shop/stack.yml, from: backup/stack.yml }
        - { file: /root/shop/backup.sh, from: backup/backup.sh }
        - { file: /root/shop/restore.sh, from: backup/restore.sh }
        - "sed -i 's/networks: .payments./networks: [payments, data]/' shop/stack.yml"
        - docker stack deploy -d --prune -c shop/stack.yml shop
        - drills: run
      unmet: isolated
    # The payment service gets the backups
    - actions:
        - { file: /root/shop/stack.yml, from: backup/stack.yml }
        - { file: /root/shop/backup.sh, from: backup/backup.sh }
        - { file: /root/shop/restore.sh, from: backup/restore.sh }
        - "sed -i 's,^    image: demo.pay.*,&\\n    volumes: [backups:/backups],' shop/stack.yml"
        - docker stack deploy -d --prune -c shop/stack.yml shop
        - drills: run
      unmet: bare
    # The blog has been lost on the way
    - actions:
        - { file: /root/shop/stack.yml, from: backup/stack.yml }
        - { file: /root/shop/backup.sh, from: backup/backup.sh }
        - { file: /root/shop/restore.sh, from: backup/restore.sh }
        - "sed -i 's,`/blog`,`/blgo`,' shop/stack.yml"
        - docker stack deploy -d --prune -c shop/stack.yml shop
        - drills: run
      unmet: blog
    # Prometheus reaches itself, but no longer the shop
    - actions:
        - { file: /root/shop/stack.yml, from: backup/stack.yml }
        - { file: /root/shop/backup.sh, from: backup/backup.sh }
        - { file: /root/shop/restore.sh, from: backup/restore.sh }
        - "sed -i '/prom.prometheus/,/volumes/{/networks/d}' shop/stack.yml"
        - "echo '  - { job_name: self, static_configs: [{ targets: [localhost:9090] }] }' >> shop/prometheus/prometheus.yml"
        - docker stack deploy -d --prune -c shop/stack.yml shop
        - drills: run
      unmet: alert
    # The shop reopens without its orders
    - actions:
        - { file: /root/shop/stack.yml, from: backup/stack.yml }
        - { file: /root/shop/backup.sh, from: backup/backup.sh }
        - { file: /root/shop/restore.sh, from: backup/restore.sh }
        - sed -i '/psql/d' shop/restore.sh
        - docker stack deploy -d --prune -c shop/stack.yml shop
        - drills: run
      unmet: fire

finale:
  alternatives:
    # The workers are managers too, so the proxy has more homes and the small servers stay drained
    - - docker node promote swarm-worker1 swarm-worker2
      - "sed -i '/traefik:v3/,/deploy:/s/deploy:/&\\n      replicas: 3/' shop/stack.yml"
      - docker stack deploy -d --prune -c shop/stack.yml shop; sleep 30
      - drills: run
  nearMisses:
    # The proxy can only run on one manager
    - actions:
        - drills: run
      unmet: server
    # The small servers are opened to everything
    - actions:
        - for n in 2 3; do docker node update --availability active swarm-manager$n; done
        - drills: run
      unmet: small
    # The proxy is global, but the small managers are still drained
    - actions:
        - { file: /root/shop/stack.yml, from: finale/stack.yml }
        - docker service rm shop_proxy; docker stack deploy -d --prune -c shop/stack.yml shop; sleep 30
        - drills: run
      unmet: manager
