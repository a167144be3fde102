# yaml-language-server: $schema=../../public/schemas/lesson.json
number: 11
minutes: 13
highlights: [config create, --config]

setup:
  - file: /root/config.yml
    from: config.yml

steps:
  make:
    diagram: data
    focus: registry-config
    checks:
      - { config: registry-config, contains: 'level: debug' }
      - { config: registry-config, contains: 'storage:' }
      - {
          id: in-effect,
          run: "docker config inspect --pretty registry-config | grep '^ *level: debug'",
          quiet: true,
          since: 2,
        }
    solution:
      - file: /root/config.yml
        from: make/config.yml
      - docker config create registry-config config.yml

  decode:
    diagram: data
    focus: registry-config
    diagnosis: false
    checks:
      - question: addr
      - { id: decoded, printed: 'addr: :', by: [docker config inspect registry-config, base64, jq, openssl] }
    outputs:
      pretty:
        run: docker config inspect --pretty registry-config
        keep: Data:|level|addr
        mark: addr

  use:
    diagram: data
    focus: [registry-config, registry-config-v2]
    checks:
      - { service: yml_registry, config: registry-config, target: /etc/docker/registry/config.yml }
      - { service: yml_registry, running: 1 }
      - { service: yml_registry, repository: registry, quiet: true, since: 2 }
    outputs:
      read:
        host: '@yml_registry'
        run: docker exec $(docker ps -q -f name=yml_registry) cat /etc/docker/registry/config.yml
        mark: level

  replace:
    diagram: data
    focus: [registry-config, registry-config-v2]
    setup:
      # Learners may have deleted the file, since the swarm has its content. They need it again for this edit.
      - test -e config.yml || docker config inspect -f "{{json .Spec.Data}}" registry-config | tr -d \" | base64 -d > config.yml
    checks:
      - { service: yml_registry, config: registry-config-v2, target: /etc/docker/registry/config.yml }
      - { file: /etc/docker/registry/config.yml, service: yml_registry, contains: 'level: warn' }
      - { file: /etc/docker/registry/config.yml, service: yml_registry, contains: 'storage:' }
      - { service: yml_registry, running: 1 }
    conditions:
      swapped:
        { service: yml_registry, config: registry-config-v2, target: /etc/docker/registry/config.yml, running: 1 }
    solution:
      - file: /root/config.yml
        from: replace/config.yml
      - docker config create registry-config-v2 config.yml
      - docker service update --config-rm registry-config --config-add source=registry-config-v2,target=/etc/docker/registry/config.yml yml_registry

  everywhere:
    diagram: data
    focus: [page, site]
    setup:
      - docker service ls -q | xargs -r docker service rm; sleep 3
      - docker config ls -q | xargs -r docker config rm
    checks:
      - { service: site, config: page, target: /usr/share/nginx/html/index.html }
      - { file: /usr/share/nginx/html/index.html, service: site, contains: hello }
      - { service: site, running: all }
      - { requests: site, answered-by: 3 }

  on-your-own:
    diagram: data
    focus: [page, site]
    own: true
    variants:
      - { bye: sorry }
      - { bye: closed }
    checks:
      - { file: /usr/share/nginx/html/index.html, service: site, contains: bye }
      - { service: site, running: all }
      - { tasks: site, per-active-node: 1 }
      - { service: site, reachable-on: 8080, quiet: true, since: 2 }
      - { id: replaced, run: '! curl -s 127.0.0.1:8080 | grep hello', quiet: true, since: 2 }
      - { requests: site, response: bye, since: 2 }
    solution:
      - echo bye | docker config create page-v2 -
      - docker service update --config-rm page --config-add source=page-v2,target=/usr/share/nginx/html/index.html site
      - curl -s 127.0.0.1:8080

experiments:
  who-can-read:
    choices:
      store:
        variable:
          create: []
          flag: -e PASSWORD=1q2w3e4r
          inspect: docker service inspect --pretty app
          read: printenv PASSWORD
        config:
          create: printf 1q2w3e4r | docker config create password -
          flag: --config password
          inspect: docker config inspect --pretty password
          read: cat /password
        secret:
          create: printf 1q2w3e4r | docker secret create password -
          flag: --secret password
          inspect: docker secret inspect --pretty password
          read: cat /run/secrets/password
      reader:
        inspect: '{store.inspect}'
        log: docker service logs --raw app
        shell: docker exec $(docker ps -q -f name=app) {store.read}
    setup:
      - '{store.create}'
      - docker service create --name app --constraint node.role==manager {store.flag} alpine sh -c 'env; sleep 1d'
    events: ['{reader}']
    length: 5s
    diagram: data
    focus: app
    results:
      found: { holds: { run: '{reader}', prints: 1q2w3e4r } }
      line: { run: '{reader} | grep 1q2w3e4r' }
    expects:
      - { when: { store: variable }, found: true }
      - { when: { reader: shell }, found: true }
      - { when: { store: config, reader: inspect }, found: true }
      - { when: { store: config, reader: log }, found: false }
      - { when: { store: secret, reader: [inspect, log] }, found: false }
