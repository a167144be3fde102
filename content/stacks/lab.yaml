# yaml-language-server: $schema=../../public/schemas/lesson.json
number: 18
minutes: 24
highlights: [stack deploy -c]

revisions:
  - [deploy, edit, drift, compose-keys, release, tear-down, on-your-own]

removed:
  on-your-own:
    title: { en: Write a stack file yourself, ko: 스택 파일 직접 작성하기 }
    checks:
      - { service: blog_web, stack: blog, running: 2, image: nginx }
    replacedBy: monday

setup:
  - file: /root/shop.yml
    from: shop.yml

steps:
  deploy:
    diagram: stack
    focus: shop
    introduces: [editor]
    checks:
      - { service: shop_web, running: 2 }
      - { service: shop_redis, running: 1 }
    outputs:
      services:
        run: docker stack services shop
        mark: shop_redis

  edit:
    diagram: stack
    focus: shop
    checks:
      # docker stack deploy also updates unchanged services, but commands for shop_web don't touch redis.
      - { stack: shop, redeployed: redis }
      - { service: shop_web, running: 4 }
      - { tasks: shop_redis, kept: true }
      - {
          id: in-the-file,
          run: "for f in *.y*ml; do grep -E 'replicas: *.?4' $f; done | grep -q .",
          quiet: true,
          since: 2,
        }
    conditions:
      grown:
        - { stack: shop, redeployed: redis }
        - { service: shop_web, running: 4 }
        - { tasks: shop_redis, kept: true }
    solution:
      - file: /root/shop.yml
        from: edit/shop.yml
      - docker stack deploy -c shop.yml shop

  drift:
    diagram: stack
    focus: shop
    # The previous step can be solved with another file.
    setup:
      - file: /root/shop.yml
        from: edit/shop.yml
    checks:
      - id: shop-web-scaled
        seen: { service: shop_web, replicas: 1 }
      - { stack: shop, redeployed: redis }
      - { service: shop_web, running: 4 }
    conditions:
      overwritten:
        - { stack: shop, redeployed: redis, once: { service: shop_web, replicas: 1 } }
        - { service: shop_web, running: 4 }

  compose-keys:
    diagram: stack
    focus: shop
    setup:
      - file: /root/shop.yml
        from: compose-keys/shop.yml
    checks:
      - { service: shop_web, limit-memory: 64M, restart-condition: any }
      - { stack: shop, redeployed: redis }
      - { service: shop_web, running: 4 }
    conditions:
      limited: { service: shop_web, limit-memory: 64M, restart-condition: any, running: 4 }
    solution:
      - docker stack deploy -c shop.yml shop
      - file: /root/shop.yml
        from: compose-keys-2/shop.yml
      - docker stack deploy -c shop.yml shop
    outputs:
      refused:
        at: start
        run: docker stack deploy -c shop.yml shop
        mark: mem_limit

  release:
    diagram: stack
    focus: shop
    was: new-config
    setup:
      - file: /root/shop.yml
        from: compose-keys-2/shop.yml
    checks:
      - { service: shop_web, image: nginx:1.27, update-failure-action: rollback }
      - { stack: shop, redeployed: redis }
      - { service: shop_web, running: 4 }
      - {
          id: patient,
          run: "docker service inspect -f '{{.Spec.TaskTemplate.ContainerSpec.StopGracePeriod}}' shop_web | grep -x 30s",
          quiet: true,
          since: 2,
        }
    conditions:
      protected: { service: shop_web, image: nginx:1.27, update-failure-action: rollback, running: 4 }
    solution:
      - file: /root/shop.yml
        from: release/shop.yml
      - docker stack deploy -c shop.yml shop
      - docker stack ps shop

  tear-down:
    diagram: stack
    focus: shop
    checks:
      # This must last for a moment, because removing the whole stack also removes redis just before web.
      - id: stack-without-shop
        seen: { all: [{ service: shop_redis, exists: false }, { service: shop_web }], for: 30ms }
      - { service: shop_web, exists: false }
    conditions:
      pruned:
        - { service: shop_redis, exists: false }
        - { service: shop_web, running: all }
    solution:
      - file: /root/shop.yml
        from: tear-down/shop.yml
      - docker stack deploy -c shop.yml shop
      - docker stack deploy --prune -c shop.yml shop
      - until: { seen: { all: [{ service: shop_redis, exists: false }, { service: shop_web }], for: 30ms } }
      - docker stack rm shop

  monday:
    diagram: stack
    focus: blog
    own: true
    diagnosis: true
    # The blog first runs as it did after the repair by hand. Each fault then deploys the file that lacks the repair.
    setup:
      - { file: /root/blog.yml, from: monday/blog.yml }
      - docker stack deploy -c blog.yml blog
      - until: { service: blog_web, running: 2 }
    checks:
      - { service: blog_web, running: 2 }
      - { id: open, service: blog_web, reachable-on: 8000 }
      - { service: blog_web, repository: demo/web, health-check: true, quiet: true }
      - id: in-the-file
        run: s() { docker service inspect -f '{{json .Spec.TaskTemplate.ContainerSpec}} {{json .Spec.Mode}} {{json .Spec.EndpointSpec.Ports}}' blog_web; }; a=$(s); docker stack deploy -c blog.yml blog && [ "$a" = "$(s)" ]
        quiet: true
    faults:
      old-port:
        setup:
          - sed -i 's|8000:80"|8000:8080"|' blog.yml
          - docker stack deploy -c blog.yml blog
          - sleep 5
          - until: { service: blog_web, running: 2 }
        solution:
          - sed -i 's|8000:8080"|8000:80"|' blog.yml
          - docker stack deploy -c blog.yml blog
      old-image:
        setup:
          - sed -i 's|web:1.1|web:2.0-crash|' blog.yml
          - docker stack deploy -c blog.yml blog
          - until: { service: blog_web, update: paused }
        solution:
          - sed -i 's|web:2.0-crash|web:1.1|' blog.yml
          - docker stack deploy -c blog.yml blog
      old-check:
        setup:
          - sed -i 's|wget -qO-|curl -f|' blog.yml
          - docker stack deploy -c blog.yml blog
          - until: { service: blog_web, update: paused }
        solution:
          - sed -i 's|curl -f|wget -qO-|' blog.yml
          - docker stack deploy -c blog.yml blog
