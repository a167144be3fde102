# yaml-language-server: $schema=../../public/schemas/lesson-tests.json
deploy:
  alternatives:
    - - docker stack deploy --detach=false --compose-file shop.yml shop
    - - cat shop.yml | docker stack up -c - shop
  nearMisses:
    - actions:
        - docker stack deploy -c shop.yml store
      unmet: { service: shop_web, running: 2 }
      message:
        en: There's no service named shop_web.
        ko: shop_web 서비스가 없어요.
    - actions:
        - sed "/^  redis:/,$ d" shop.yml | docker stack deploy -c - shop
      unmet: { service: shop_redis, running: 1 }
      message:
        en: There's no service named shop_redis.
        ko: shop_redis 서비스가 없어요.
  expects:
    - at: start
      run: docker stack deploy -c shop.yml shop
      stdout: |
        Creating network shop_default
    - at: start
      run: docker stack deploy -c shop.yml shop >/dev/null; docker stack services shop
      stdout: 0/2
    - run: docker stack ls --format "{{.Name}} {{.Services}}"
      stdout: |
        shop 2
    - run: docker exec $(docker ps -q | head -1) getent hosts redis | wc -l
      stdout: |
        1

edit:
  alternatives:
    - - 'sed -i "s/replicas: 2/replicas: 4/" shop.yml'
      - docker stack deploy --detach=false -c shop.yml shop
    - - file: /root/more.yml
        content: |
          services:
            web:
              deploy:
                replicas: 4
      - docker stack deploy -c shop.yml shop -c more.yml
  nearMisses:
    - actions:
        - file: /root/shop.yml
          from: edit/shop.yml
      unmet: { service: shop_web, running: 4 }
      message:
        en: shop_web is set to run 2 tasks, but it should run 4.
        ko: shop_web의 태스크가 2개로 설정돼 있어요. 4개여야 해요.
    - actions:
        - docker service scale shop_web=4
      unmet: { stack: shop, redeployed: redis }
      message:
        en: You haven't deployed the stack again yet.
        ko: 스택을 아직 다시 배포하지 않았어요.
    - actions:
        - file: /root/shop.yml
          from: edit/shop.yml
        - docker stack rm --detach=false shop
        - sleep 5
        - docker stack deploy -c shop.yml shop
      unmet: { tasks: shop_redis, kept: true }
      message:
        en: That replaced the running shop_redis tasks. Press Undo and try again.
        ko: shop_redis의 기존 태스크가 교체됐어요. 실행 취소를 누르고 다시 해 보세요.
    - actions:
        - docker stack deploy -c shop.yml shop
        - docker service scale shop_web=4
      unmet: in-the-file
  expects:
    - run: docker stack deploy -c shop.yml shop
      stdout: 'Updating service shop_redis (id: '

drift:
  alternatives:
    - - docker service update -d --replicas 1 shop_web
      - docker stack deploy -c shop.yml shop
  nearMisses:
    - actions:
        - docker service scale shop_web=1
      unmet: { service: shop_web, running: 4 }
      message:
        en: shop_web is set to run 1 task, but it should run 4.
        ko: shop_web의 태스크가 1개로 설정돼 있어요. 4개여야 해요.
    - actions:
        - docker service scale shop_web=1
        - docker service scale shop_web=4
      unmet: { stack: shop, redeployed: redis }
    - actions:
        - docker stack deploy -c shop.yml shop
      unmet: shop-web-scaled
      message:
        en: 'First scale `shop_web` down to one replica.'
        ko: '먼저 `shop_web`의 레플리카를 1개로 줄이세요.'
  expects:
    - run: docker service update -q --env-add FIX=1 shop_web; docker stack deploy -c shop.yml shop; docker service inspect -f '{{json .Spec.TaskTemplate.ContainerSpec.Env}}' shop_web
      stdout: 'null'

compose-keys:
  alternatives:
    - - 'sed -i "/container_name/d; /mem_limit/d; /restart:/d; s/replicas: 4/replicas: 4\n      resources: {limits: {memory: 64M}}\n      restart_policy: {condition: any}/" shop.yml'
      - docker stack deploy -c shop.yml shop
    # `any` is the default.
    - - 'sed -i "/mem_limit/d; s/replicas: 4/replicas: 4\n      resources: {limits: {memory: 64M}}/" shop.yml'
      - docker stack deploy -c shop.yml shop
  nearMisses:
    - actions:
        - docker service update -d --limit-memory 64M --restart-condition any shop_web
      unmet: { stack: shop, redeployed: redis }
    - actions:
        - docker stack deploy -c shop.yml shop
      unmet: { service: shop_web, limit-memory: 64M }
      message:
        en: shop_web has no memory limit yet.
        ko: shop_web에 아직 메모리 제한이 없어요.
    - actions:
        - 'sed -i "/mem_limit/d; s/replicas: 4/replicas: 4\n      resources: {limits: {memory: 64M}}\n      restart_policy: {condition: on-failure}/" shop.yml'
        - docker stack deploy -c shop.yml shop
      unmet: { service: shop_web, restart-condition: any }
      message:
        en: shop_web's restart condition is on-failure, but it should be any.
        ko: shop_web의 재시작 조건은 지금 on-failure예요. any여야 해요.
  expects:
    - at: start
      run: docker stack deploy -c shop.yml shop
      stderr: 'compose file contains unsupported options:'
      exit: 1
    - at: start
      run: sed -i "/mem_limit/d" shop.yml; docker stack deploy -c shop.yml shop
      stderr: 'Ignoring unsupported options: restart'
    - run: docker service inspect -f "{{.Spec.TaskTemplate.Resources.Limits.MemoryBytes}}" shop_web
      stdout: |
        67108864
    - run: 'sed "s/image: redis/image: redis\n    build: ./" shop.yml | docker stack deploy -c - shop'
      stderr: 'Ignoring unsupported options: build'

release:
  alternatives:
    - - 'sed -i "s/nginx:1.25/nginx:1.27\n    stop_grace_period: 30s/; s/replicas: 4/replicas: 4\n      update_config: {failure_action: rollback, order: start-first}/" shop.yml'
      - docker stack deploy -c shop.yml shop
  nearMisses:
    - actions:
        - docker service update -d --image nginx:1.27 --update-failure-action rollback shop_web
      unmet: { stack: shop, redeployed: redis }
    - actions:
        - sed -i "s/nginx:1.25/nginx:1.27/" shop.yml
        - docker stack deploy -c shop.yml shop
      unmet: { service: shop_web, update-failure-action: rollback }
    - actions:
        - { file: /root/shop.yml, from: release/shop.yml }
        - sed -i s/update_config/rollback_config/ shop.yml
        - docker stack deploy -c shop.yml shop
      unmet: { service: shop_web, update-failure-action: rollback }
    - actions:
        - { file: /root/shop.yml, from: release/shop.yml }
        - sed -i /stop_grace_period/d shop.yml
        - docker stack deploy -c shop.yml shop
      unmet: patient
  expects:
    - run: docker service ls --format "{{.Image}} {{.Replicas}}" -f name=shop_web
      stdout: |
        nginx:1.27 4/4
    - run: sed "s/failure_action/failure-action/" shop.yml | docker stack deploy -c - shop
      stderr: is not allowed
      exit: 1

tear-down:
  alternatives:
    # Both removals follow each other immediately.
    - - sed -i "/^  redis:/,$ d" shop.yml
      - docker stack deploy --prune -c shop.yml shop
      - docker stack rm shop
    # The hint's way out for those who removed the stack too early.
    - - sed -i "/^  redis:/,$ d" shop.yml
      - docker stack rm shop
      - sleep 15
      - docker stack deploy -c shop.yml shop
      - sleep 1
      - docker stack rm shop
    - - docker service rm shop_redis
      - until: { seen: { all: [{ service: shop_redis, exists: false }, { service: shop_web }], for: 30ms } }
      - docker stack rm --detach=false shop
  nearMisses:
    - actions:
        - docker stack rm shop
      unmet: stack-without-shop
      message:
        en: 'First remove `shop_redis`, while `shop_web` keeps running.'
        ko: '먼저 `shop_web`은 그대로 두고 `shop_redis`만 지우세요.'
    - actions:
        - file: /root/shop.yml
          from: tear-down/shop.yml
        - docker stack deploy -c shop.yml shop
      unmet: stack-without-shop
  expects:
    - at: start
      run: sed -i "/^  redis:/,$ d" shop.yml; docker stack deploy -c shop.yml shop >/dev/null 2>&1; docker stack services -q shop | wc -l
      stdout: |
        2
    - run: sleep 15; docker network ls -q -f name=shop_default | wc -l
      stdout: |
        0

monday/old-image:
  alternatives:
    - - docker service rollback blog_web
      - sed -i s/2.0-crash/1.1/ blog.yml
  nearMisses:
    - actions:
        - docker service rollback blog_web
      unmet: in-the-file
    - actions:
        - sed -i s/2.0-crash/1.1/ blog.yml
      unmet: { service: blog_web, running: 2 }
  expects:
    - at: start
      run: docker service inspect -f '{{.PreviousSpec.TaskTemplate.ContainerSpec.Image}}' blog_web | cut -d@ -f1
      stdout: demo/web:1.1

monday/old-port:
  nearMisses:
    - actions:
        - docker service update --publish-rm 8080 --publish-add 8000:80 blog_web
      unmet: in-the-file
    - actions:
        - sed -i s/8000:8080/8080:80/ blog.yml
        - docker stack deploy -c blog.yml blog
      unmet: open
  expects:
    - at: start
      run: docker service inspect -f '{{json .PreviousSpec.EndpointSpec.Ports}}' blog_web
      stdout: '"TargetPort":80,'

monday/old-check:
  nearMisses:
    - actions:
        - sed -i '/healthcheck/,/interval/d' blog.yml
        - docker stack deploy -c blog.yml blog
      unmet: { service: blog_web, health-check: true }
  expects:
    - at: start
      run: docker service inspect -f '{{json .PreviousSpec.TaskTemplate.ContainerSpec.Healthcheck.Test}}' blog_web
      stdout: wget
