# yaml-language-server: $schema=../../public/schemas/lesson.json
number: 23
minutes: 14
highlights: [stack rm, 'configs:', 'volumes:']

revisions:
  - [deploy, new-config, networks, remove, on-your-own]

removed:
  networks:
    title: { en: Separate the services with networks, ko: 네트워크로 서비스 분리하기 }
    checks:
      - { service: shop_web, isolated-from: shop_redis }
      - { service: shop_api, shares-network-with: shop_redis }
      - { service: shop_web, shares-network-with: shop_api }
      - { service: shop_api, running: 1 }
      - { service: shop_redis, running: 1 }
    replacedBy: remove
    movedTo: overlay-networks#two-networks
  on-your-own:
    title: { en: Write a stack that keeps its data, ko: 데이터를 지키는 스택 작성하기 }
    checks:
      - { service: notes_redis, stack: notes, volume: notes_data, target: /data, pinned: true }
    replacedBy: tidied

setup:
  - file: /root/shop.yml
    from: shop.yml
  - file: /root/page.txt
    from: page.txt

steps:
  deploy:
    diagram: data
    focus: [shop_redis, shop_web]
    checks:
      - { service: shop_web, running: 1 }
      - { service: shop_redis, running: 1 }
      - { volume: shop_data, hosts: '>= 1' }

  new-config:
    diagram: data
    focus: shop_web
    checks:
      - { file: /usr/share/nginx/html/index.html, service: shop_web, contains: on sale }
      - { service: shop_web, running: 1 }
    conditions:
      swapped:
        - { file: /usr/share/nginx/html/index.html, service: shop_web, contains: on sale }
        - { service: shop_web, running: 1 }
    solution:
      - echo on sale > page.txt
      - docker stack deploy -c shop.yml shop
      - file: /root/shop.yml
        from: new-config/shop.yml
      - docker stack deploy -c shop.yml shop
    outputs:
      names:
        run: grep -C 1 page_v shop.yml | sed 's/^--$/…/'
        mark: page_v2

  remove:
    diagram: data
    checks:
      - { service: shop_web, exists: false }
      - { service: shop_redis, exists: false }
      - { volume: shop_data, hosts: '>= 1', quiet: true }
      - { id: whole, run: 'test -z "$(docker config ls -q -f name=shop_)"', quiet: true, since: 2 }

  rename:
    diagram: data
    focus: store_redis
    setup:
      - file: /root/shop.yml
        from: new-config/shop.yml
    checks:
      - { service: store_redis, stack: store }
      - { id: old-volume, service: store_redis, volume: shop_data, target: /data }
      - { service: store_redis, running: 1, constraint: node.hostname==swarm-worker1 }
      - { id: in-the-file, file: /root/shop.yml, contains: shop_data, quiet: true }
    solution:
      - docker stack deploy -c shop.yml store
      - until: { service: store_redis, running: 1 }
      - host: swarm-worker1
        run: docker volume ls
      - file: /root/shop.yml
        from: rename/shop.yml
      - docker stack config -c shop.yml
      - docker stack deploy -c shop.yml store

  tidied:
    diagram: data
    focus: wiki_web
    own: true
    diagnosis: true
    setup:
      - { file: /root/wiki.yml, from: tidied/wiki.yml }
    checks:
      - { id: found, file: /srv/pages/home, service: wiki_web, contains: How to brew tea }
      - { service: wiki_web, running: 1 }
      - { service: wiki_web, pinned: true, writable: /srv/pages, quiet: true }
      - { swarm: { ready: 3 }, quiet: true }
      - id: in-the-file
        run: s() { docker service inspect -f '{{json .Spec.TaskTemplate.ContainerSpec.Mounts}} {{json .Spec.TaskTemplate.Placement.Constraints}}' wiki_web; }; a=$(s); docker stack deploy -c wiki.yml wiki && [ "$a" = "$(s)" ]
        quiet: true
    faults:
      prefix:
        setup:
          - host: swarm-worker2
            run: docker run --rm -v pages:/pages alpine sh -c 'echo How to brew tea > /pages/home'
          - docker stack deploy -c wiki.yml wiki
          - until: { service: wiki_web, running: 1 }
        solution:
          - "echo '    external: true' >> wiki.yml"
          - docker stack deploy -c wiki.yml wiki
      any-worker:
        setup:
          - host: swarm-worker2
            run: docker run --rm -v wiki_pages:/pages alpine sh -c 'echo How to brew tea > /pages/home'
          - sed -i 's/hostname == swarm-worker2/role == worker/' wiki.yml
          - docker node update --availability pause swarm-worker2
          - docker stack deploy -c wiki.yml wiki
          - until: { service: wiki_web, running: 1 }
          - docker node update --availability active swarm-worker2
        solution:
          - sed -i 's/role == worker/hostname == swarm-worker2/' wiki.yml
          - docker stack deploy -c wiki.yml wiki
      one-half:
        setup:
          - host: swarm-worker2
            run: docker run --rm -v wiki_pages:/pages alpine sh -c 'echo How to brew tea > /pages/home'
          - sed -i /srv.pages/d wiki.yml
          - docker stack deploy -c wiki.yml wiki
          - until: { service: wiki_web, running: 1 }
        solution:
          - 'grep -q /srv/pages wiki.yml || sed -i "s|^    deploy:|    volumes: [pages:/srv/pages]\n&|" wiki.yml'
          - docker stack deploy -c wiki.yml wiki
