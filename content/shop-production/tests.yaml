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
      - "sed -i '/demo.web/,/deploy/{/deploy/d}' shop/stack.yml"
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
      unmet: release
      message:
        en: '18 customers noticed. The last error page said: 502 Bad Gateway'
        ko: '고객 18명이 오류를 겪었어요. 마지막 오류 페이지: 502 Bad Gateway'
    # No proxy
    - actions:
        - drills: run
      unmet: private
    # No route to the blog
    - actions:
        - { file: /root/shop/stack.yml, from: proxy/stack.yml }
        - "sed -i 's,`/blog`,`/news`,' shop/stack.yml"
        - docker service update -d --publish-rm 80 shop_web
        - docker stack deploy -d --prune -c shop/stack.yml shop
        - drills: run
      unmet: release
  expects:
    - run: curl -s -d Mug 192.168.99.101/api/orders
      stdout: Saved Mug
    - run: curl -s 192.168.99.103/api/orders
      stdout: Mug
    - run: curl -s 192.168.99.101/blog
      stdout: web 1.0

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
        en: 'This part failed: “No alert fires while all is well”. Last output: “alerts: firing (ShopDown)”.'
        ko: '이 항목에서 실패했어요: “정상일 때는 알림이 울리지 않아요” 마지막 출력: “alerts: firing (ShopDown)”'
    # An alert that comes too late
    - actions:
        - { file: /root/shop/stack.yml, from: alert/stack.yml }
        - { file: /root/shop/prometheus/prometheus.yml, from: alert/prometheus.yml }
        - { file: /root/shop/prometheus/rules.yml, from: alert/rules.yml }
        - "sed -i 's/for: .*/for: 5m/' shop/prometheus/rules.yml"
        - docker stack deploy -d --prune -c shop/stack.yml shop
        - drills: run
      unmet: alert
      message:
        en: 'This part failed: “An alert fires within two minutes”. Last output: “alerts: pending”.'
        ko: '이 항목에서 실패했어요: “2분 안에 알림이 울려요” 마지막 출력: “alerts: pending”'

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
          docker config create orders /srv/backups/shop.sql
          sed -i s/swarm-worker2/swarm-manager/ stack.yml
          docker service update --config-add source=orders,target=/docker-entrypoint-initdb.d/orders.sql \
            --constraint-rm 'node.hostname == swarm-worker2' --constraint-add node.hostname==swarm-manager shop_db
      - docker stack deploy -d --prune -c shop/stack.yml shop
      - drills: run
  nearMisses:
    # A failed dump overwrites the last good one
    - actions:
        - { file: /root/shop/stack.yml, from: backup/stack.yml }
        - { file: /root/shop/backup.sh, from: backup/backup.sh }
        - { file: /root/shop/restore.sh, from: backup/restore.sh }
        - "sed -i 's,> .*,> /backups/shop.sql,' shop/backup.sh"
        - docker stack deploy -d --prune -c shop/stack.yml shop
        - drills: run
      unmet: fire
      message:
        en: '70 orders were lost, and the limit is 40. Even the oldest ones are gone, so the backup was empty, older than the test, or never loaded.'
        ko: '주문 70건이 사라졌어요. 40건 이하여야 해요. 가장 오래된 주문까지 없는 걸 보면 백업이 비어 있었거나, 테스트 전에 만든 것이거나, 복원되지 않았어요.'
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
      message:
        en: "63 orders were lost, and the limit is 40. The oldest ones came back, so the backup works, but it wasn't recent enough."
        ko: '주문 63건이 사라졌어요. 40건 이하여야 해요. 오래된 주문은 돌아왔으니 백업은 동작하지만, 마지막 백업이 너무 오래전이에요.'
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
        - sed -i 's,s/swarm-worker2/swarm-worker1/,s/.node.hostname == swarm-worker2./[]/,' shop/restore.sh
        - docker stack deploy -d --prune -c shop/stack.yml shop
        - drills: run
      unmet: fire
      message:
        en: 'This part failed: “A constraint keeps shop_db with its new volume”.'
        ko: '이 항목에서 실패했어요: “제약 조건이 shop_db를 새 볼륨이 있는 노드에 묶어 둬요”'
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
        en: "This part failed: “The database keeps running once stack.yml has been deployed again”. shop_db has a task that can't be scheduled: no suitable node (3 nodes not available for new tasks; scheduling constraints not satisfied on 2 nodes)."
        ko: '이 항목에서 실패했어요: “stack.yml을 다시 배포해도 데이터베이스가 실행 중이에요” shop_db에 배치할 노드가 없는 태스크가 있어요: no suitable node (3 nodes not available for new tasks; scheduling constraints not satisfied on 2 nodes).'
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
        en: 'This part failed: “The script leaves no service switched off”. Last output: “shop_backup”.'
        ko: '이 항목에서 실패했어요: “스크립트가 멈춘 서비스를 모두 다시 켜요” 마지막 출력: “shop_backup”'
    # The payment service can reach the database again
    - actions:
        - { file: /root/shop/stack.yml, from: backup/stack.yml }
        - { file: /root/shop/backup.sh, from: backup/backup.sh }
        - { file: /root/shop/restore.sh, from: backup/restore.sh }
        - "sed -i 's/networks: .payments./networks: [payments, data]/' shop/stack.yml"
        - docker stack deploy -d --prune -c shop/stack.yml shop
        - drills: run
      unmet: safe
    # The payment service gets the backups
    - actions:
        - { file: /root/shop/stack.yml, from: backup/stack.yml }
        - { file: /root/shop/backup.sh, from: backup/backup.sh }
        - { file: /root/shop/restore.sh, from: backup/restore.sh }
        - "sed -i 's,^    image: demo.pay.*,&\\n    volumes: [backups:/backups],' shop/stack.yml"
        - docker stack deploy -d --prune -c shop/stack.yml shop
        - drills: run
      unmet: fire
      message:
        en: 'This part failed: “shop_pay still has no secret and no mount”.'
        ko: '이 항목에서 실패했어요: “shop_pay에는 여전히 시크릿도 마운트도 없어요”'
    # The blog has been lost on the way
    - actions:
        - { file: /root/shop/stack.yml, from: backup/stack.yml }
        - { file: /root/shop/backup.sh, from: backup/backup.sh }
        - { file: /root/shop/restore.sh, from: backup/restore.sh }
        - "sed -i 's,`/blog`,`/blgo`,' shop/stack.yml"
        - docker stack deploy -d --prune -c shop/stack.yml shop
        - drills: run
      unmet: fire
      message:
        en: 'This part failed: “The blog still answers at /blog”.'
        ko: '이 항목에서 실패했어요: “/blog에서 여전히 블로그가 응답해요”'
    # Prometheus reaches itself, but no longer the shop
    - actions:
        - { file: /root/shop/stack.yml, from: backup/stack.yml }
        - { file: /root/shop/backup.sh, from: backup/backup.sh }
        - { file: /root/shop/restore.sh, from: backup/restore.sh }
        - "sed -i '/prom.prometheus/,/volumes/{/networks/d}' shop/stack.yml"
        - "echo '  - { job_name: self, static_configs: [{ targets: [localhost:9090] }] }' >> shop/prometheus/prometheus.yml"
        - docker stack deploy -d --prune -c shop/stack.yml shop
        - drills: run
      unmet: fire
      message:
        en: 'This part failed: “Prometheus still monitors the shop”.'
        ko: '이 항목에서 실패했어요: “Prometheus가 여전히 쇼핑몰을 모니터링해요”'
    # The shop reopens without its orders
    - actions:
        - { file: /root/shop/stack.yml, from: backup/stack.yml }
        - { file: /root/shop/backup.sh, from: backup/backup.sh }
        - { file: /root/shop/restore.sh, from: backup/restore.sh }
        - sed -i '/psql/d' shop/restore.sh
        - docker stack deploy -d --prune -c shop/stack.yml shop
        - drills: run
      unmet: fire
