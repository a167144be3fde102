# yaml-language-server: $schema=../../public/schemas/lesson.json
number: 25
minutes: 20
highlights: [docker push, --with-registry-auth]
hosts: [swarm-manager, swarm-worker1, swarm-worker2, builder]
swarm: [swarm-manager, swarm-worker1, swarm-worker2]

setup:
  - mkdir registry
  - openssl req -newkey rsa:4096 -nodes -x509 -days 365 -subj /CN=swarm-manager -addext subjectAltName=DNS:swarm-manager -keyout registry/key -out registry/crt
  - docker run --rm --entrypoint htpasswd httpd:2.4 -Bbn ci s3cret > registry/users
  - for h in swarm-manager swarm-worker1 swarm-worker2 builder; do ssh $h "mkdir -p /etc/docker/certs.d/swarm-manager:5000; cat > /etc/docker/certs.d/swarm-manager:5000/ca.crt" < registry/crt; done
  # The lab's view shows only the first files of each volume, so the tags get a volume of their own.
  - docker run -d --name registry --restart always -p 5000:5000 -v /root/registry:/etc/registry -v images:/var/lib/registry -v tags:/var/lib/registry/docker/registry/v2/repositories/shop/_manifests/tags -e REGISTRY_AUTH=htpasswd -e REGISTRY_AUTH_HTPASSWD_REALM=shop -e REGISTRY_AUTH_HTPASSWD_PATH=/etc/registry/users -e REGISTRY_HTTP_TLS_CERTIFICATE=/etc/registry/crt -e REGISTRY_HTTP_TLS_KEY=/etc/registry/key registry:2
  - file: /root/Dockerfile
    host: builder
    from: Dockerfile
  - file: /root/password
    host: builder
    from: password
  - file: /root/shop.yml
    host: builder
    from: shop.yml

steps:
  push:
    diagram: images
    checks:
      - { volume: tags, pushed: shop:7c1f }
    solution:
      - host: builder
        run: docker build -t swarm-manager:5000/shop:7c1f .
      - host: builder
        run: docker login -u ci --password-stdin swarm-manager:5000 < password
      - host: builder
        run: docker push swarm-manager:5000/shop:7c1f

  who-pulls:
    diagram: images
    focus: trial
    setup:
      - echo s3cret > password; docker login -u ci --password-stdin swarm-manager:5000 < password
    checks:
      - { service: trial, running: 3, image: swarm-manager:5000/shop:7c1f }
      - { service: trial, registry-auth: true, quiet: true, since: 2 }
    conditions:
      authorized: { service: trial, registry-auth: true, running: 3 }
    solution:
      - docker service create -d --name trial --replicas 3 swarm-manager:5000/shop:7c1f
      - docker service ps --no-trunc --format '{{.Node}} {{.Error}}' trial
      - docker service update --with-registry-auth trial
    outputs:
      rejected:
        at: start
        run: docker service create -d --name trial --replicas 3 swarm-manager:5000/shop:7c1f >/dev/null 2>&1; sleep 4; docker service ps --no-trunc --format '{{.Node}} {{.Error}}' trial | grep denied | sort -u
        mark: denied

  remote:
    diagram: images
    focus: shop_web
    setup:
      - docker service rm trial; sleep 3
    checks:
      - { service: shop_web, running: 3, image: swarm-manager:5000/shop:7c1f }
      - { service: shop_web, registry-auth: true, quiet: true, since: 2 }
    conditions:
      sent: { service: shop_web, running: 3, image: swarm-manager:5000/shop:7c1f }
    solution:
      - host: builder
        run: docker context create prod --docker host=ssh://root@swarm-manager
      - host: builder
        run: TAG=7c1f docker --context prod stack deploy --with-registry-auth -c shop.yml shop

  verdict:
    diagram: history
    focus: shop_web
    setup:
      # The step before can be solved without the context.
      - host: builder
        run: docker context inspect prod >/dev/null 2>&1 || docker context create prod --docker host=ssh://root@swarm-manager
      - file: /root/Dockerfile
        host: builder
        from: verdict/Dockerfile
      - host: builder
        run: docker build -q -t swarm-manager:5000/shop:a90b . && docker push -q swarm-manager:5000/shop:a90b
    checks:
      - { tasks: shop_web, failed: 1 }
      - { service: shop_web, update: rollback_completed }
      - id: watched
        printed: rollback
        by: [docker stack deploy, docker service update, docker service inspect shop_web, docker events]
        may-fail: true
        once: { tasks: shop_web, failed: 1 }
        quiet: true
    conditions:
      undone:
        - { tasks: shop_web, failed: 1 }
        - { service: shop_web, update: rollback_completed, running: 3 }
    solution:
      - host: builder
        run: TAG=a90b docker --context prod stack deploy --detach=false --with-registry-auth -c shop.yml shop; echo status $?
      - host: builder
        run: docker --context prod service inspect -f '{{json .UpdateStatus}}' shop_web | grep -v rollback; echo status $?

  same-tag:
    diagram: images
    focus: shop_web
    setup:
      - file: /root/Dockerfile
        host: builder
        from: same-tag/Dockerfile
      - host: builder
        run: docker build -q -t swarm-manager:5000/shop:7c1f . && docker push -q swarm-manager:5000/shop:7c1f
    checks:
      - { service: shop_web, running: 3, image: swarm-manager:5000/shop:7c1f }
      - { requests: shop_web, response: web 1.1 }
    conditions:
      pinned:
        - { service: shop_web, redeployed: true, running: 3 }
        - { tasks: shop_web, shutdown: 3 }
    solution:
      - host: builder
        run: docker --context prod service update -q --force shop_web
      - host: builder
        run: TAG=7c1f docker --context prod stack deploy --detach=false --with-registry-auth -c shop.yml shop
      - host: builder
        run: curl swarm-manager:8080

  on-your-own:
    diagram: images
    focus: shop_web
    own: true
    variants:
      - { e52d: 7c4a }
      - { e52d: b90f }
    setup:
      - file: /root/Dockerfile
        host: builder
        from: on-your-own/Dockerfile
      - file: /root/index.html
        host: builder
        from: index.html
    checks:
      - { service: shop_web, running: 3, image: swarm-manager:5000/shop:e52d }
      - { requests: shop_web, response: SALE }
    solution:
      - host: builder
        run: docker build -t swarm-manager:5000/shop:e52d .
      - host: builder
        run: docker push swarm-manager:5000/shop:e52d
      - host: builder
        run: TAG=e52d docker --context prod stack deploy --detach=false --with-registry-auth -c shop.yml shop
      - host: builder
        run: curl swarm-manager:8080
