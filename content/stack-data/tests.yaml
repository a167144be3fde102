# yaml-language-server: $schema=../../public/schemas/lesson-tests.json
deploy:
  nearMisses:
    - actions:
        - docker volume create shop_data
      unmet: { service: shop_web, running: 1 }
  expects:
    - at: start
      run: docker stack deploy -c shop.yml shop
      stdout: |
        Creating config shop_page_v1
    - run: sleep 2; curl -s swarm-worker2:8080
      stdout: |
        welcome
    - run: for h in swarm-manager swarm-worker1 swarm-worker2; do echo $h $(ssh $h docker volume ls -q); done | grep -c shop_data
      stdout: |
        1

new-config:
  alternatives:
    - - file: /root/page.txt
        content: |
          on sale today
      - file: /root/shop.yml
        content: |
          services:
            web:
              image: nginx:1.25
              ports: ["8080:80"]
              configs:
                - source: sale
                  target: /usr/share/nginx/html/index.html
            api:
              image: demo/api:1
              environment: {DB: "redis:6379"}
            redis:
              image: redis
              volumes: ["data:/data"]
          configs:
            sale:
              file: ./page.txt
          volumes:
            data:
      - docker stack deploy -c shop.yml shop
    # A name with a template or a version from outside is another usual way.
    - - file: /root/page.txt
        content: |
          on sale
      - file: /root/shop.yml
        content: |
          services:
            web:
              image: nginx:1.25
              ports: ["8080:80"]
              configs:
                - source: page_v1
                  target: /usr/share/nginx/html/index.html
            api:
              image: demo/api:1
              environment: {DB: "redis:6379"}
            redis:
              image: redis
              volumes: ["data:/data"]
          configs:
            page_v1:
              name: shop_page_$V
              file: ./page.txt
          volumes:
            data:
      - V=2 docker stack deploy -c shop.yml shop
  nearMisses:
    - actions:
        - echo on sale > page.txt
        - docker stack deploy -c shop.yml shop
      unmet: { file: /usr/share/nginx/html/index.html, service: shop_web, contains: on sale }
      message:
        en: /usr/share/nginx/html/index.html in shop_web doesn't contain on sale yet.
        ko: shop_web의 /usr/share/nginx/html/index.html 파일에 아직 on sale이 없어요.
      diagnosis: stack-data-is-fixed
  expects:
    - at: start
      run: echo on sale > page.txt; docker stack deploy -c shop.yml shop
      stderr: only updates to Labels are allowed
      exit: 1
    - run: curl -s swarm-worker1:8080
      stdout: |
        on sale
    - run: docker config ls -q -f name=shop_page_v1 | wc -l
      stdout: |
        1

networks:
  alternatives:
    - - file: /root/shop.yml
        content: |
          services:
            web:
              image: nginx:1.25
              ports: ["8080:80"]
              configs:
                - source: page_v2
                  target: /usr/share/nginx/html/index.html
              networks: [default]
            api:
              image: demo/api:1
              environment: {DB: "redis:6379"}
              networks: [default, data]
            redis:
              image: redis
              volumes: ["data:/data"]
              networks: [data]
          configs:
            page_v2:
              file: ./page.txt
          volumes:
            data:
          networks: {data: {}}
      - docker stack deploy -c shop.yml shop
  nearMisses:
    - actions:
        - file: /root/shop.yml
          content: |
            services:
              web:
                image: nginx:1.25
                ports: ["8080:80"]
                configs:
                  - source: page_v2
                    target: /usr/share/nginx/html/index.html
                networks: [front]
              api:
                image: demo/api:1
                environment: {DB: "redis:6379"}
                networks: [front]
              redis:
                image: redis
                volumes: ["data:/data"]
                networks: [back]
            configs:
              page_v2:
                file: ./page.txt
            volumes:
              data:
            networks: {front: {}, back: {}}
        - docker stack deploy -c shop.yml shop
      unmet: { service: shop_api, shares-network-with: shop_redis }
    - actions:
        - docker stack deploy -c shop.yml shop
      unmet: { service: shop_web, isolated-from: shop_redis }
  expects:
    - host: '@shop_web'
      run: docker exec $(docker ps -q -f name=shop_web) getent hosts redis
      exit: 2

remove:
  alternatives:
    - - docker service rm shop_web shop_api shop_redis
      - docker stack rm shop
  nearMisses:
    - actions:
        - docker service rm shop_web shop_api shop_redis
      unmet: whole
    - actions:
        - docker service rm shop_web
      unmet: { service: shop_redis, exists: false }
    - actions:
        - docker service rm shop_redis
        - sleep 15; for h in swarm-manager swarm-worker1 swarm-worker2; do ssh $h docker volume rm -f shop_data; done
        - docker stack rm shop
      unmet: { volume: shop_data, hosts: '>= 1' }
  expects:
    - run: sleep 15; docker network ls -q -f name=shop_ | wc -l
      stdout: |
        0
    - run: docker config ls -q | wc -l
      stdout: |
        0
    - run: for h in swarm-manager swarm-worker1 swarm-worker2; do echo $h $(ssh $h docker volume ls -q); done
      stdout: |
        shop_data

on-your-own:
  nearMisses:
    - actions:
        - file: /root/notes.yml
          content: |
            services: {redis: {image: redis, volumes: ["data:/data"], deploy: {placement: {constraints: [node.role == manager]}}}}
            volumes: {data: {}}
        - docker stack deploy -c notes.yml notes
      unmet: for-good
    - actions:
        - file: /root/notes.yml
          content: |
            services: {redis: {image: redis, volumes: ["data:/data"]}}
            volumes: {data: {}}
        - docker stack deploy -c notes.yml notes
      unmet: { service: notes_redis, pinned: true }
