# yaml-language-server: $schema=../../public/schemas/lesson.json
number: 10
minutes: 20
highlights: [secret create, --secret]

revisions:
  - [make, use, inside, rotate, clean, on-your-own]
  - [make, use, inside, rotate, clean, fix-reports, on-your-own]

removed:
  on-your-own:
    title: { en: Pass an API key yourself, ko: API 키 직접 전달하기 }
    checks:
      - { secret: api_key }
      - { service: app, secret: api_key, stable-for: 5s }
    replacedBy: payments

setup:
  - docker service create -d --name reports -e DB_PASSWORD=1q2w3e4r nginx
  - until: { service: reports, running: 1 }

steps:
  make:
    diagram: data
    focus: [reports, my_mysql_password]
    checks:
      - { secret: my_mysql_password }
      - { id: inspected, printed: my_mysql_password, by: docker secret inspect my_mysql_password }
    outputs:
      inspected:
        run: docker secret inspect my_mysql_password
        keep: '"(ID|CreatedAt|Name|Labels)"'
        mark: '"Name"'

  use:
    diagram: data
    focus: my_mysql_password
    # The learner would wait for the download.
    setup:
      - docker pull -q mysql:8.4 &
      - host: swarm-worker1
        run: docker pull -q mysql:8.4 &
      - host: swarm-worker2
        run: docker pull -q mysql:8.4 &
    checks:
      - { service: mysql, secret: my_mysql_password, target: /run/secrets/mysql_root_password }
      - { service: mysql, secret: my_mysql_password, target: /run/secrets/mysql_password }
      # It also ends at once, when it finds no password.
      - { service: mysql, password-in-env: false, stable-for: 5s }
      - { service: mysql, env: MYSQL_PASSWORD_FILE=/run/secrets/mysql_password, quiet: true, since: 2 }
      - { service: mysql, repository: mysql, quiet: true, since: 2 }
      - { service: mysql, secret-in-env: false, quiet: true, since: 3 }
      - { service: mysql, env: MYSQL_ROOT_PASSWORD_FILE=/run/secrets/mysql_root_password, quiet: true, since: 4 }
    conditions:
      delivered: { service: mysql, secret: my_mysql_password, target: /run/secrets/mysql_root_password, running: 1 }
    outputs:
      environment:
        run: docker service inspect -f '{{json .Spec.TaskTemplate.ContainerSpec.Env}}' mysql
        mark: _FILE

  inside:
    diagram: data
    focus: my_mysql_password
    checks:
      - { id: found, printed: mysql_root_password, by: [ls, find, stat, du, grep, head, tail, mount, df], in: mysql }
    solution:
      - docker service ps mysql
      - host: '@mysql'
        run: docker exec $(docker ps -q -f name=mysql) ls -l /run/secrets
    outputs:
      files:
        host: '@mysql'
        run: docker exec $(docker ps -q -f name=mysql) ls -l /run/secrets
        mark: r--r--r--

  rotate:
    diagram: data
    focus: [my_mysql_password, my_mysql_password_v2]
    checks:
      - { service: mysql, secret: my_mysql_password_v2, target: /run/secrets/mysql_root_password }
      - { service: mysql, secret: my_mysql_password_v2, target: /run/secrets/mysql_password }
      - { service: mysql, without-secret: my_mysql_password, running: 1 }
      - {
          id: changed,
          run: "! ssh $(docker service ps -f desired-state=running --format '{{.Node}}' mysql) 'docker exec $(docker ps -q -f name=mysql) cat /run/secrets/mysql_password' | grep -qx 1q2w3e4r",
          quiet: true,
          since: 2,
        }
      - { service: mysql, secret-in-env: false, quiet: true, since: 3 }
    conditions:
      rotated:
        - { service: mysql, without-secret: my_mysql_password, running: 1 }
        - { service: mysql, secret: my_mysql_password_v2, target: /run/secrets/mysql_root_password }
    solution:
      - printf n3w | docker secret create my_mysql_password_v2 -
      - docker service update --secret-rm my_mysql_password --secret-add source=my_mysql_password_v2,target=mysql_root_password --secret-add source=my_mysql_password_v2,target=mysql_password mysql
    outputs:
      replaced:
        run: docker service ps mysql
        mark: Shutdown

  clean:
    diagram: data
    focus: [my_mysql_password, my_mysql_password_v2]
    checks:
      - { secret: my_mysql_password, exists: false }
      - { service: mysql, running: 1 }
    conditions:
      unused:
        - { secret: my_mysql_password }
        - { service: mysql, without-secret: my_mysql_password, running: 1 }
      gone: { secret: my_mysql_password, exists: false }
    solution:
      - docker secret ls
      - docker secret rm my_mysql_password

  fix-reports:
    diagram: data
    focus: [reports, my_mysql_password_v2]
    checks:
      - { service: reports, password-in-env: false }
      - { service: reports, secret: my_mysql_password_v2, target: /run/secrets/db_password }
      - { service: reports, env: DB_PASSWORD_FILE=/run/secrets/db_password, running: 1 }
      - { service: reports, secret-in-env: false, quiet: true, since: 3 }
    conditions:
      fixed:
        {
          service: reports,
          password-in-env: false,
          secret: my_mysql_password_v2,
          target: /run/secrets/db_password,
          running: 1,
        }
    solution:
      - docker service update --env-rm DB_PASSWORD --secret-add source=my_mysql_password_v2,target=db_password --env-add DB_PASSWORD_FILE=/run/secrets/db_password reports
    outputs:
      environment:
        run: docker service inspect -f '{{json .Spec.TaskTemplate.ContainerSpec.Env}}' reports
        mark: _FILE

  payments:
    diagram: data
    focus: app
    own: true
    diagnosis: true
    setup:
      - { file: /tmp/pay.sh, from: pay.sh }
      - printf k3y0ld11 | docker secret create api_key_v1 -
    checks:
      - {
          id: pays,
          run: "ssh $(docker service ps -f desired-state=running --format '{{.Node}}' app | head -n 1) 'docker exec $(docker ps -q -f name=app | head -n 1) sh /pay.sh'",
        }
      - { secret: api_key_v1, exists: false }
      - { service: app, running: all, secret-in-env: false, quiet: true }
    faults:
      wrong-target:
        setup:
          - printf m4ple7ax | docker secret create api_key_new -
          - sed "s/CHECKSUM/$(printf m4ple7ax | sha256sum | cut -c1-16)/" /tmp/pay.sh | docker config create pay.sh -
          - docker service create -d --name app --init --config pay.sh --secret api_key_new alpine sh -c 'while true; do sh /pay.sh; sleep 5; done'
          - until: { service: app, running: 1 }
        solution:
          - docker service update --secret-rm api_key_new --secret-add source=api_key_new,target=api_key app
          - docker secret rm api_key_v1
      newline:
        setup:
          - echo c3dar9ux | docker secret create api_key_v2 -
          - sed "s/CHECKSUM/$(printf c3dar9ux | sha256sum | cut -c1-16)/" /tmp/pay.sh | docker config create pay.sh -
          - docker service create -d --name app --init --config pay.sh --secret source=api_key_v2,target=api_key alpine sh -c 'while true; do sh /pay.sh; sleep 5; done'
          - until: { service: app, running: 1 }
        solution:
          - printf c3dar9ux | docker secret create api_key_v3 -
          - docker service update --secret-rm api_key_v2 --secret-add source=api_key_v3,target=api_key app
          - docker secret rm api_key_v1 api_key_v2
      not-swapped:
        setup:
          - printf b8rch2ez | docker secret create api_key_next -
          - sed "s/CHECKSUM/$(printf b8rch2ez | sha256sum | cut -c1-16)/" /tmp/pay.sh | docker config create pay.sh -
          - docker service create -d --name app --init --config pay.sh --secret source=api_key_v1,target=api_key alpine sh -c 'while true; do sh /pay.sh; sleep 5; done'
          - until: { service: app, running: 1 }
        solution:
          - docker service update --secret-rm api_key_v1 --secret-add source=api_key_next,target=api_key app
          - docker secret rm api_key_v1
