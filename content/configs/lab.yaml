# yaml-language-server: $schema=../../public/schemas/lesson.json
number: 11
minutes: 15
highlights: [config create, --config]

revisions:
  - [make, decode, use, replace, everywhere, on-your-own]

removed:
  everywhere:
    title: { en: Deliver a file to every node, ko: 모든 노드에 파일 전달하기 }
    checks:
      - { service: site, config: page, target: /usr/share/nginx/html/index.html }
      - { file: /usr/share/nginx/html/index.html, service: site, contains: hello }
      - { service: site, running: all }
      - { requests: site, answered-by: 3 }
    replacedBy: new-price
    movedTo: configs#use
  on-your-own:
    title: { en: Change the page yourself, ko: 페이지 직접 바꾸기 }
    checks:
      - { file: /usr/share/nginx/html/index.html, service: site, contains: bye }
      - { service: site, running: all }
      - { tasks: site, per-active-node: 1 }
    replacedBy: new-price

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

  new-price:
    diagram: data
    focus: site
    own: true
    diagnosis: true
    setup:
      - docker service ls -q | xargs -r docker service rm; sleep 3
      - docker config ls -q | xargs -r docker config rm
      - echo Green tea costs 6 euros > page.txt
    checks:
      - { id: priced, file: /usr/share/nginx/html/index.html, service: site, contains: Green tea costs 4 euros }
      - { service: site, running: all }
      - { tasks: site, per-active-node: 1, quiet: true }
      - { service: site, reachable-on: 8080, quiet: true }
    faults:
      too-early:
        setup:
          - docker config create page-v1 page.txt
          - docker config create page-v2 page.txt
          - echo Green tea costs 4 euros > page.txt
          - docker service create -d --name site --mode global -p mode=host,published=8080,target=80 --config source=page-v2,target=/usr/share/nginx/html/index.html nginx
          - until: { service: site, running: 3 }
        solution:
          - docker config create page-v3 page.txt
          - docker service update --config-rm page-v2 --config-add source=page-v3,target=/usr/share/nginx/html/index.html site
      no-target:
        setup:
          - docker config create page-may page.txt
          - echo Green tea costs 4 euros > page.txt
          - docker config create page-june page.txt
          - docker service create -d --name site --mode global -p mode=host,published=8080,target=80 --config source=page-may,target=/usr/share/nginx/html/index.html --config page-june nginx
          - until: { service: site, running: 3 }
        solution:
          - docker service update --config-rm page-may --config-rm page-june --config-add source=page-june,target=/usr/share/nginx/html/index.html site
      restarted:
        setup:
          - docker config create page page.txt
          - docker service create -d --name site --mode global -p mode=host,published=8080,target=80 --config source=page,target=/usr/share/nginx/html/index.html nginx
          - until: { service: site, running: 3 }
          - echo Green tea costs 4 euros > page.txt
          - docker service update -q --force --update-parallelism 0 site
        solution:
          - docker config create page-new page.txt
          - docker service update --config-rm page --config-add source=page-new,target=/usr/share/nginx/html/index.html site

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
