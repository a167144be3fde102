# yaml-language-server: $schema=../../public/schemas/lesson-tests.json
push:
  alternatives:
    - - host: builder
        run: docker login -u ci --password-stdin swarm-manager:5000 < password
      - host: builder
        run: docker build -q -t shop . && docker tag shop swarm-manager:5000/shop:7c1f
      - host: builder
        run: docker push swarm-manager:5000/shop:7c1f
    - - host: builder
        run: docker login -u ci --password-stdin swarm-manager:5000 < password
      - host: builder
        run: docker build --push -t swarm-manager:5000/shop:7c1f .
  nearMisses:
    - actions:
        - host: builder
          run: docker build -t swarm-manager:5000/shop:7c1f .
        - host: builder
          run: docker push swarm-manager:5000/shop:7c1f
      unmet: { volume: tags, pushed: shop:7c1f }
      message:
        en: The registry doesn't have shop:7c1f yet.
        ko: 레지스트리에 아직 shop:7c1f 이미지가 없어요.
    - actions:
        - host: builder
          run: docker login -u ci --password-stdin swarm-manager:5000 < password
        - host: builder
          run: docker build -t swarm-manager:5000/shop:latest .
        - host: builder
          run: docker push swarm-manager:5000/shop:latest
      unmet: { volume: tags, pushed: shop:7c1f }
  expects:
    - at: start
      host: builder
      run: docker build -t swarm-manager:5000/shop:7c1f . 2>/dev/null; docker push swarm-manager:5000/shop:7c1f
      stderr: no basic auth credentials
      exit: 1

who-pulls:
  alternatives:
    - - docker service create --with-registry-auth --name trial --replicas 3 swarm-manager:5000/shop:7c1f
    - - docker service create -d --name trial --replicas 3 swarm-manager:5000/shop:7c1f
      - docker service rm trial
      - docker service create -d --with-registry-auth --name trial --replicas 3 swarm-manager:5000/shop:7c1f
  nearMisses:
    # The tasks gather on the one node that has the image.
    - actions:
        - docker service create -d --name trial --replicas 3 swarm-manager:5000/shop:7c1f
        - docker pull swarm-manager:5000/shop:7c1f
      unmet: { service: trial, registry-auth: true }
    - actions:
        - docker service create -d --name trial --replicas 3 swarm-manager:5000/shop:7c1f
        - sleep 3; docker service ps trial
      unmet: { service: trial, running: 3 }
      diagnosis: image-not-pulled
    # A login on a node is its user's, not its engine's.
    - actions:
        - for h in swarm-worker1 swarm-worker2; do ssh $h docker login -u ci --password-stdin swarm-manager:5000 < password; done
        - docker service create -d --name trial --replicas 3 swarm-manager:5000/shop:7c1f
      unmet: { service: trial, running: 3 }
    - actions:
        - docker service create -d --name trial --replicas 3 demo/web:1.0
      unmet: { service: trial, image: swarm-manager:5000/shop:7c1f }
  expects:
    - at: start
      run: docker service create -d --name trial --replicas 3 swarm-manager:5000/shop:7c1f 2>/dev/null; sleep 3; docker service ps --no-trunc trial
      stdout: 'may require authorization: authorization failed: no basic auth credentials'

remote:
  alternatives:
    - - host: builder
        run: docker context create prod --docker host=ssh://root@swarm-manager
      - host: builder
        run: docker context use prod
      - host: builder
        run: TAG=7c1f docker stack deploy --with-registry-auth -c shop.yml shop
    - - host: builder
        run: TAG=7c1f docker -H ssh://root@swarm-manager stack deploy --with-registry-auth -c shop.yml shop
  nearMisses:
    - actions:
        - host: builder
          run: TAG=7c1f docker -H ssh://root@swarm-manager stack deploy -c shop.yml shop
      unmet: { service: shop_web, registry-auth: true }
    - actions:
        - host: builder
          run: TAG=7c1f docker stack deploy --with-registry-auth -c shop.yml shop
      unmet: { service: shop_web, running: 3 }
    - actions:
        - host: builder
          run: docker context create prod --docker host=ssh://root@swarm-manager
        - host: builder
          run: TAG=latest docker --context prod stack deploy --with-registry-auth -c shop.yml shop
      unmet: { service: shop_web, running: 3 }
  expects:
    - at: start
      host: builder
      run: TAG=7c1f docker stack deploy --with-registry-auth -c shop.yml shop
      stderr: this node is not a swarm manager
      exit: 1

verdict:
  alternatives:
    - - host: builder
        run: docker --context prod service update --with-registry-auth --image swarm-manager:5000/shop:a90b shop_web
      - host: builder
        run: docker --context prod service inspect -f '{{json .UpdateStatus}}' shop_web | grep -v rollback; echo status $?
  nearMisses:
    - actions:
        - host: builder
          run: TAG=a90b docker --context prod stack deploy --with-registry-auth -c shop.yml shop; sleep 40
      unmet: watched
    - actions:
        - host: builder
          run: docker --context prod service update -q --force shop_web
        - host: builder
          run: docker --context prod service rollback shop_web
      unmet: { tasks: shop_web, failed: 1 }
    - actions:
        - host: builder
          run: TAG=7c1f docker --context prod stack deploy --detach=false --with-registry-auth -c shop.yml shop
      unmet: { service: shop_web, update: rollback_completed }
    - actions:
        - { host: 'builder', run: 'cat shop.yml; docker --context prod service inspect shop_web' }
        - {
            host: 'builder',
            run: 'TAG=a90b docker --context prod stack deploy --with-registry-auth -c shop.yml shop; sleep 40',
          }
      unmet: watched
  expects:
    - at: start
      host: builder
      run: TAG=a90b docker --context prod stack deploy --detach=false --with-registry-auth -c shop.yml shop; echo status $?
      stdout: |
        status 0
    - host: builder
      run: docker --context prod service inspect -f '{{json .UpdateStatus}}' shop_web | grep -v rollback; echo status $?
      stdout: |
        status 1
    - host: builder
      run: TAG=7c1f docker --context prod stack deploy --detach=false --with-registry-auth -c shop.yml shop >/dev/null; docker --context prod service inspect -f '{{json .UpdateStatus}}' shop_web | grep -v rollback; echo status $?
      stdout: |
        status 0

same-tag:
  alternatives:
    - - host: builder
        run: docker --context prod service update -q --with-registry-auth --image swarm-manager:5000/shop:7c1f shop_web
      - host: builder
        run: curl swarm-manager:8080
  nearMisses:
    - actions:
        - host: builder
          run: docker --context prod service update -q --force shop_web
        - host: builder
          run: curl swarm-manager:8080
      unmet: { requests: shop_web, response: web 1.1 }
    - actions:
        - host: builder
          run: TAG=7c1f docker --context prod stack deploy --detach=false --resolve-image changed --with-registry-auth -c shop.yml shop
        - host: builder
          run: curl swarm-manager:8080
      unmet: { requests: shop_web, response: web 1.1 }
    - actions:
        - docker service update -q --image demo/web:1.1 shop_web
        - host: builder
          run: curl swarm-manager:8080
      unmet: { service: shop_web, image: swarm-manager:5000/shop:7c1f }
  expects:
    - at: start
      host: builder
      run: docker --context prod service update -q --force shop_web; curl swarm-manager:8080
      stdout: 'web 1.0 '

on-your-own:
  alternatives:
    - - host: builder
        run: docker build -t swarm-manager:5000/shop:e52d .
      - host: builder
        run: docker push swarm-manager:5000/shop:e52d
      - docker service update -q --with-registry-auth --image swarm-manager:5000/shop:e52d shop_web
      - curl localhost:8080
  nearMisses:
    - actions:
        - host: builder
          run: docker build -t swarm-manager:5000/shop:e52d .
        - host: builder
          run: TAG=e52d docker --context prod stack deploy --with-registry-auth -c shop.yml shop
      unmet: { service: shop_web, image: swarm-manager:5000/shop:e52d }
    - actions:
        - host: builder
          run: docker tag swarm-manager:5000/shop:7c1f swarm-manager:5000/shop:e52d
        - host: builder
          run: docker push swarm-manager:5000/shop:e52d
        - host: builder
          run: TAG=e52d docker --context prod stack deploy --detach=false --with-registry-auth -c shop.yml shop
        - host: builder
          run: curl swarm-manager:8080
      unmet: { requests: shop_web, response: SALE }
