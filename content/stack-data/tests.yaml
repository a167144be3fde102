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
    - host: '@shop_web'
      run: docker exec $(docker ps -q -f name=shop_web) cat /usr/share/nginx/html/index.html
      stdout: welcome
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
    - host: '@shop_web'
      run: docker exec $(docker ps -q -f name=shop_web) cat /usr/share/nginx/html/index.html
      stdout: on sale
    - run: curl -s swarm-worker1:8080
      stdout: |
        on sale
    - run: docker config ls -q -f name=shop_page_v1 | wc -l
      stdout: |
        1

remove:
  alternatives:
    - - docker service rm shop_web shop_redis
      - docker stack rm shop
  nearMisses:
    - actions:
        - docker service rm shop_web shop_redis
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

rename:
  alternatives:
    - - "sed -i 's/data:/shop_data:/' shop.yml; echo '    external: true' >> shop.yml"
      - docker stack deploy -c shop.yml store
  nearMisses:
    - actions:
        - "echo '    name: data' >> shop.yml"
        - docker stack deploy -c shop.yml store
      unmet: old-volume
    - actions:
        - docker stack deploy -c shop.yml store
        - docker service update --mount-add source=shop_data,target=/data store_redis
      unmet: in-the-file
  expects:
    - host: swarm-worker1
      run: docker volume ls -q -f name=_data
      stdout: |
        shop_data
        store_data
    - run: "echo '{services: {a: {image: nginx, networks: [proxy]}}, networks: {proxy: {external: true}}}' | docker stack deploy -c - other"
      stderr: is declared as external, but could not be found
      exit: 1

tidied/prefix:
  alternatives:
    - - "echo '    name: pages' >> wiki.yml"
      - docker stack deploy -c wiki.yml wiki
  nearMisses:
    - actions:
        - docker service update --mount-add source=pages,target=/srv/pages wiki_web
      unmet: in-the-file
  expects:
    - at: start
      host: swarm-worker2
      run: docker volume ls -q -f name=pages
      stdout: |
        pages
        wiki_pages
    - host: swarm-worker2
      run: sleep 3; docker exec $(docker ps -q -f name=wiki_web) cat /srv/pages/home
      stdout: How to brew tea

tidied/any-worker:
  nearMisses:
    - actions:
        - docker node update --availability drain swarm-worker1
      unmet: { service: wiki_web, pinned: true }
    - actions:
        - docker service update --constraint-add node.hostname==swarm-worker2 wiki_web
      unmet: in-the-file
  expects:
    - at: start
      run: docker service ps --format '{{.Node}}' wiki_web
      stdout: swarm-worker1
    - host: swarm-worker2
      run: sleep 3; docker exec $(docker ps -q -f name=wiki_web) cat /srv/pages/home
      stdout: How to brew tea

tidied/one-half:
  nearMisses:
    - actions:
        - "echo '    name: wiki_pages' >> wiki.yml"
        - docker stack deploy -c wiki.yml wiki
      unmet: found
  expects:
    - host: swarm-worker2
      run: sleep 3; docker exec $(docker ps -q -f name=wiki_web) cat /srv/pages/home
      stdout: How to brew tea
