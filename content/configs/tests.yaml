# yaml-language-server: $schema=../../public/schemas/lesson-tests.json
make:
  alternatives:
    - - sed -i 's/info/debug/' config.yml
      - docker config create registry-config config.yml; rm config.yml
    - - sed s/info/debug/ config.yml | docker config create registry-config -
  nearMisses:
    - actions:
        - "echo '# level: debug' >> config.yml; docker config create registry-config config.yml"
      unmet: in-effect
    - actions:
        - 'echo "level: debug" | docker config create registry-config -'
      unmet: { config: registry-config, contains: 'storage:' }
    - actions:
        - docker config create registry-config config.yml
      unmet: { config: registry-config, contains: 'level: debug' }
      message:
        en: "The config registry-config doesn't contain level: debug."
        ko: 'registry-config 컨피그의 내용에 level: debug가 없어요.'
    - actions:
        - sed -i s/info/debug/ config.yml
        - docker secret create registry-config config.yml
      unmet: { config: registry-config, contains: 'level: debug' }
      message:
        en: There's no config named registry-config.
        ko: registry-config 컨피그가 없어요.
  expects:
    - run: "sed -i 's/level: .*/level: info/' config.yml; docker config inspect --pretty registry-config"
      stdout: |2
          level: debug

decode:
  expects:
    - run: docker config inspect -f "{{json .Spec.Data}}" registry-config | tr -d \" | base64 -d
      stdout: |
        version: 0.1
        log:
          level: debug
        storage:
          filesystem:
            rootdirectory: /var/lib/registry
        http:
          addr: :5000
    - run: docker config inspect --pretty registry-config
      stdout: |
        version: 0.1
        log:
          level: debug
        storage:
          filesystem:
            rootdirectory: /var/lib/registry
        http:
          addr: :5000
    - run: echo aGVsbG93b3JsZAo= | base64 -d
      stdout: |
        helloworld
  nearMisses:
    - actions:
        - docker config inspect registry-config
      unmet: decoded
    - actions:
        - cat config.yml
      unmet: decoded
  alternatives:
    - - docker config inspect -f '{{json .Spec.Data}}' registry-config | tr -d '"' | base64 -d

use:
  alternatives:
    - - docker service create -d --name yml_registry --config src=registry-config,target=/etc/docker/registry/config.yml,mode=0400 registry:2
    - - docker service create -d --name yml_registry -p 5000:5000 registry:2.6
      - docker service update -d --config-add source=registry-config,target=/etc/docker/registry/config.yml yml_registry
  nearMisses:
    - actions:
        - docker service create --name yml_registry -p 5000:5000 --config source=registry-config, target=/etc/docker/registry/config.yml registry:2.6
      unmet: { service: yml_registry, running: 1 }
      message:
        en: There's no service named yml_registry.
        ko: yml_registry 서비스가 없어요.
      diagnosis: blank-after-comma
    - actions:
        - docker service create -d --name yml_registry --config registry-config registry:2.6
      unmet: { service: yml_registry, config: registry-config, target: /etc/docker/registry/config.yml }
      message:
        en: yml_registry doesn't mount registry-config at /etc/docker/registry/config.yml yet.
        ko: yml_registry의 /etc/docker/registry/config.yml에 아직 registry-config가 마운트되지 않았어요.
    - actions:
        - docker service create --name yml_registry --config source=registry-config,target=/etc/docker/registry/config.yml nginx
      unmet: { service: yml_registry, repository: registry }
  expects:
    - at: start
      run: docker service create --name yml_registry -p 5000:5000 --config source=registry-config, target=/etc/docker/registry/config.yml registry:2.6
      stderr: invalid field '' must be a key=value pair
      exit: 125
    - host: '@yml_registry'
      run: docker exec $(docker ps -q -f name=yml_registry) grep level /etc/docker/registry/config.yml
      stdout: |
        level: debug
    - run: docker run --rm --entrypoint cat registry:2.6 /etc/docker/registry/config.yml
      stdout: |-
        storage:
          filesystem:
    - at: start
      run: docker service create -q --name plain --mode global --config registry-config registry:2.6; docker exec $(docker ps -q -f name=plain) cat /registry-config
      stdout: 'level: debug'

replace:
  alternatives:
    - - "sed -i 's/level: .*/level: warn/' config.yml; docker config create registry-config-v2 config.yml"
      - docker service rm yml_registry
      - docker service create --name yml_registry -p 5000:5000 --config source=registry-config-v2,target=/etc/docker/registry/config.yml registry:2.6
  nearMisses:
    - actions:
        - 'echo "level: warn" | docker config create registry-config-v2 -'
        - docker service update -d --config-rm registry-config --config-add source=registry-config-v2,target=/etc/docker/registry/config.yml yml_registry
      unmet: { file: /etc/docker/registry/config.yml, service: yml_registry, contains: 'storage:' }
    - actions:
        - file: /root/config.yml
          from: replace/config.yml
        - docker config create registry-config config.yml
      unmet: { file: /etc/docker/registry/config.yml, service: yml_registry, contains: 'level: warn' }
      message:
        en: "/etc/docker/registry/config.yml in yml_registry doesn't contain level: warn yet."
        ko: 'yml_registry의 /etc/docker/registry/config.yml 파일에 아직 level: warn이 없어요.'
      diagnosis: data-is-fixed
    - actions:
        - file: /root/config.yml
          from: replace/config.yml
        - docker config create registry-config-v2 config.yml
      unmet: { service: yml_registry, config: registry-config-v2, target: /etc/docker/registry/config.yml }
      message:
        en: yml_registry mounts registry-config at /etc/docker/registry/config.yml, not registry-config-v2.
        ko: yml_registry의 /etc/docker/registry/config.yml에 registry-config-v2 대신 registry-config가 마운트돼 있어요.
  expects:
    - run: docker config create registry-config config.yml
      stderr: config registry-config already exists
      exit: 1
    - host: '@yml_registry'
      run: docker exec $(docker ps -q -f name=yml_registry) grep level /etc/docker/registry/config.yml
      stdout: |
        level: warn

new-price/too-early:
  alternatives:
    - - docker config rm page-v1; docker config create page-v1 page.txt
      - docker service update --config-rm page-v2 --config-add source=page-v1,target=/usr/share/nginx/html/index.html site
  nearMisses:
    - actions:
        - docker service update --force site
      unmet: priced
    - actions:
        - docker service update --config-rm page-v2 --config-add source=page-v1,target=/usr/share/nginx/html/index.html site
      unmet: priced
    - actions:
        - docker service rm site; docker config create page-v3 page.txt
        - docker service create --name site --mode global --config source=page-v3,target=/usr/share/nginx/html/index.html nginx
      unmet: { service: site, reachable-on: 8080 }
  expects:
    - at: start
      run: sleep 2; curl -s 127.0.0.1:8080
      stdout: 6 euros
    - at: start
      run: docker config inspect --pretty page-v2 | tail -n 2
      stdout: 6 euros
    - run: sleep 2; curl -s swarm-worker2:8080
      stdout: 4 euros

new-price/no-target:
  alternatives:
    - - docker service update --config-rm page-may --config-add source=page-june,target=/usr/share/nginx/html/index.html site
  nearMisses:
    - actions:
        - docker service update --config-rm page-may site
      unmet: priced
  expects:
    - at: start
      run: sleep 2; curl -s 127.0.0.1:8080
      stdout: 6 euros
    - at: start
      run: docker service inspect --pretty site | grep 'Target:.page-june'
      stdout: page-june

new-price/restarted:
  nearMisses:
    - actions:
        - docker config create page page.txt
      unmet: priced
      diagnosis: data-is-fixed
  expects:
    - at: start
      run: sleep 2; curl -s 127.0.0.1:8080
      stdout: 6 euros
