# yaml-language-server: $schema=../../public/schemas/lesson.json
number: 23
minutes: 18
highlights: [stack rm, 'configs:', 'volumes:']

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
      - { service: shop_api, running: 1 }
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

  networks:
    diagram: networks
    checks:
      - { service: shop_web, isolated-from: shop_redis }
      - { service: shop_api, shares-network-with: shop_redis }
      - { service: shop_web, shares-network-with: shop_api }
      - { service: shop_api, running: 1 }
      - { service: shop_redis, running: 1 }
    solution:
      - file: /root/shop.yml
        from: networks/shop.yml
      - docker stack deploy -c shop.yml shop
      - host: '@shop_web'
        run: docker exec $(docker ps -q -f name=shop_web) getent hosts redis
    outputs:
      networks:
        run: grep -E '^  (web|api|redis):|networks' shop.yml
        mark: networks

  remove:
    diagram: data
    checks:
      - { service: shop_web, exists: false }
      - { service: shop_api, exists: false }
      - { service: shop_redis, exists: false }
      - { volume: shop_data, hosts: '>= 1' }
      - { id: whole, run: 'test -z "$(docker config ls -q -f name=shop_)"', quiet: true, since: 2 }

  on-your-own:
    diagram: data
    focus: notes_redis
    own: true
    variants:
      - { notes: drafts, 메모: 초안 }
      - { notes: bookmarks, 메모: 북마크 }
    checks:
      - { service: notes_redis, stack: notes, volume: notes_data, target: /data, pinned: true }
      - id: for-good
        run: docker service inspect -f '{{json .Spec.TaskTemplate.Placement}}' notes_redis | grep -qE 'node.(hostname|id|labels)'
        quiet: true
        since: 2
    solution:
      - file: /root/notes.yml
        from: notes.yml
      - docker stack deploy -c notes.yml notes
      - until: { service: notes_redis, running: 1 }
