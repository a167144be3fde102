# yaml-language-server: $schema=../../public/schemas/lesson-tests.json
scratch:
  alternatives:
    - - docker service update -d --mount-add type=tmpfs,dst=/var/cache/nginx --mount-add type=tmpfs,dst=/var/run shop_web
  nearMisses:
    - actions: [docker service update --read-only=false shop_web]
      unmet: locked
    - actions: ['docker service update -d --mount-add type=tmpfs,dst=/var/cache/nginx shop_web']
      unmet: { service: shop_web, running: 1 }
  expects:
    - { run: 'docker exec $(docker ps -qf name=shop_web) df -h /var/cache/nginx', stdout: 16M }
