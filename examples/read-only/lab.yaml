# yaml-language-server: $schema=../../public/schemas/lesson.json
number: 2
setup:
  - docker stack deploy -c shop.yml shop
  - until: { service: shop_web, running: 1 }
steps:
  deface:
    checks:
      - { run: 'curl -s 127.0.0.1:8080', prints: hacked }
    outputs:
      page: { run: 'curl -s 127.0.0.1:8080', at: end }
  lock:
    checks:
      - { file: /root/shop.yml, contains: 'read_only: true' }
      - { tasks: shop_web, failed: 1 }
    solution:
      - { file: /root/shop.yml, from: locked/shop.yml }
      - docker stack deploy -c shop.yml shop
    outputs:
      error: { run: docker service logs --raw shop_web, at: end, keep: '^nginx: ', mark: Read-only }
  scratch:
    own: true
    checks:
      - { service: shop_web, running: 1, stable-for: 5s }
      - { run: 'curl -s 127.0.0.1:8080', prints: Welcome to nginx }
      - id: locked
        run: &attack docker exec $(docker ps -qf name=shop_web) sh -c 'echo hacked > /usr/share/nginx/html/index.html'
        prints: Read-only file system
    solution:
      - { file: /root/shop.yml, from: fixed/shop.yml }
      - docker stack deploy -c shop.yml shop
    outputs:
      attack: { run: *attack, at: end, mark: Read-only }
