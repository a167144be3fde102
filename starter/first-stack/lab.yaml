# yaml-language-server: $schema=../.schemas/lesson.json

# What is in files/ appears in /root on the first host.
steps:
  deploy:
    checks:
      - { service: shop_web, running: 2 }
      - { run: 'curl -s 127.0.0.1:8080', prints: Welcome }
  upgrade:
    checks:
      - { file: /root/shop.yml, contains: 'nginx:1.27' }
      - { service: shop_web, running: 2, image: 'nginx:1.27' }
    solution:
      - sed -i s/1.25/1.27/ shop.yml
      - docker stack deploy -c shop.yml shop
